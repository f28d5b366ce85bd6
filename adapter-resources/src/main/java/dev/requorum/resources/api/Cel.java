package dev.requorum.resources.api;

/** Parts of the validation rules of the definitions, in the Common Expression Language. */
final class Cel {

  static final int MINUTE = 60;
  static final int HOUR = 60 * MINUTE;
  static final int DAY = 24 * HOUR;

  /**
   * Requires a duration such as {@code 1d12h}, and opens a condition on its {@code seconds}. The
   * durations of CEL have no days.
   */
  static final String DURATION_WITH =
      "self.matches('^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$') &&"
          + " [int('0' + self.find('^[0-9]+d').replace('d', '')) * "
          + DAY
          + " + duration('0s' + self.substring(self.indexOf('d') + 1)).getSeconds()].all(seconds, ";

  private Cel() {}
}
