package dev.requorum.fabric8.spec;

/** Parts of the validation rules of definitions, in the Common Expression Language. */
public final class ValidationRules {

  /**
   * Begins a rule that accepts a stored value as long as it does not change. The rule needs {@code
   * optionalOldSelf}. Before 1.33, Kubernetes applies all rules to each write of the status, so
   * without this a new rule would keep the operator from reporting on an object that breaks it.
   */
  public static final String UNCHANGED = "oldSelf.hasValue() && self == oldSelf.value() || ";

  private ValidationRules() {}
}
