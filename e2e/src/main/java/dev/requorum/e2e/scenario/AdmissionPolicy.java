package dev.requorum.e2e.scenario;

/** A ValidatingAdmissionPolicy for one namespace. Its refusals contain its name. */
public record AdmissionPolicy(Site site, String namespace, String name) {
  private static final String MANIFEST =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: %1$s}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %2$s}}
          resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [%3$s], resources: [%4$s]}]
        validations: [expression: "%5$s"]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: %1$s}
      spec: {policyName: %1$s, validationActions: [Deny]}
      """;

  /** Allows an operation only if a CEL expression holds. That takes effect a moment later. */
  public void install(String operation, String resource, String expression) {
    site.apply(namespace, MANIFEST.formatted(name, namespace, operation, resource, expression));
  }

  public void remove() {
    var admission = site.client().admissionRegistration().v1();
    admission.validatingAdmissionPolicyBindings().withName(name).delete();
    admission.validatingAdmissionPolicies().withName(name).delete();
  }
}
