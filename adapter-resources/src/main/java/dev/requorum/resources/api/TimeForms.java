package dev.requorum.resources.api;

/**
 * The times that {@code date} and {@code kubectl} print with a zone. The plugin has the same
 * expression, and a test gives one table to both.
 */
public final class TimeForms {
  private static final String OFFSET = "[+-](0[0-9]|1[0-8])(:?[0-5][0-9]){0,2}";
  private static final String NAME =
      "ACDT|ACST|ADT|AEDT|AEST|AKDT|AKST|AST|AWST|BST|CAT|CEST|CET|CHST|EAT|EDT|EEST|EET|EST|GMT|HDT|HKT|"
          + "HST|IDT|JST|KST|MDT|MSK|MST|NDT|NST|NZDT|NZST|PDT|PKT|SAST|SST|UTC|WAT|WEST|WET|WIB|WIT|WITA|Z";
  private static final String ZONE = "(" + OFFSET + "|" + NAME + ")";
  private static final String SECONDS = "(:([0-5][0-9]|60)([.,][0-9]{0,9})?)?";
  private static final String CLOCK =
      "(([01]?[0-9]|2[0-3]):[0-5][0-9]"
          + SECONDS
          + "|(0?[1-9]|1[0-2]):[0-5][0-9]"
          + SECONDS
          + " [AP]M)";
  private static final String DAY = "(0?[1-9]|[12][0-9]|3[01])";
  private static final String MONTH = "(JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)";
  private static final String IN_DIGITS =
      "[+-]?[0-9]{4,}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T ]"
          + "([01][0-9]|2[0-4])(:[0-5][0-9]"
          + SECONDS
          + ")? ?("
          + ZONE
          + "|"
          + OFFSET
          + " ([A-Z]{3,5}|"
          + OFFSET
          + "))";
  private static final String IN_WORDS =
      "((MON|TUE|WED|THU|FRI|SAT|SUN),? +)?("
          + MONTH
          + " +"
          + DAY
          + "|"
          + DAY
          + " "
          + MONTH
          + ") +([0-9]{4} +"
          + CLOCK
          + " "
          + ZONE
          + "|"
          + CLOCK
          + " "
          + ZONE
          + " [0-9]{4})";

  /** For Java and CEL. It knows no calendar, so it matches February 30. */
  public static final String PATTERN = "(?i)^(" + IN_DIGITS + "|" + IN_WORDS + ")$";

  /** Ends each refusal. */
  public static final String HINT =
      ". CST, CDT, IST and PST name several zones: use an offset such as -06:00";

  private TimeForms() {}
}
