package dev.requorum.resources.certificates;

import com.google.common.net.InetAddresses;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.validation.TlsAsked.Issuer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.style.IETFUtils;

/**
 * The Certificates and issuers of one cluster. A write fails with 409 if another client was faster.
 *
 * <p>RBAC: {@code certificates} get, create, patch, delete; {@code issuers} get, create; {@code
 * clusterissuers} get.
 */
record CertManagerObjects(TlsRound round) {

  static final String GROUP = "cert-manager.io";

  Optional<GenericKubernetesResource> find(String kind, String name) {
    return Optional.ofNullable(all(kind).withName(name).get());
  }

  /** Creates the issuer that signs with the CA of the cluster, if it is missing. */
  Issuer ownIssuer() {
    Issuer own = new Issuer("Issuer", round.cluster().name() + "-ca");
    String secret = CertificateUse.CA.issuedSecret(round.cluster());
    findOrCreate(own.kind(), own.name(), Map.of("ca", Map.of("secretName", secret)));
    return own;
  }

  /**
   * Creates a Certificate, or replaces what it asks for.
   *
   * @param serial for its subject
   * @param newKey whether it gets a new key each time that it is issued
   */
  GenericKubernetesResource write(
      CertificateUse use, Issuer issuer, Optional<String> serial, boolean newKey) {
    CertificateProfile profile = CertificateProfile.of(use, round);
    return write(
        use.secret(round.cluster()),
        spec(
            profile,
            use.issuedSecret(round.cluster()),
            use == CertificateUse.CA,
            issuer,
            serial,
            newKey));
  }

  /**
   * The same for the certificate of a user. cert-manager writes it to the Secret of the same name.
   */
  GenericKubernetesResource write(String name, CertificateProfile profile, Issuer issuer) {
    return write(name, spec(profile, name, false, issuer, Optional.empty(), true));
  }

  void delete(String certificate) {
    all("Certificate").withName(certificate).delete();
  }

  private GenericKubernetesResource write(String name, Map<String, Object> spec) {
    GenericKubernetesResource live = findOrCreate("Certificate", name, spec);
    String patch = new JsonPatch().set("/spec", spec).lockedTo(live);
    return spec.equals(live.get("spec"))
        ? live
        : all(live.getKind()).resource(live).patch(JsonPatch.CONTEXT, patch);
  }

  /** The {@link CertificateProfile} as the {@code spec} of a Certificate. */
  private Map<String, Object> spec(
      CertificateProfile profile,
      String secret,
      boolean isCa,
      Issuer issuer,
      Optional<String> serial,
      boolean newKey) {
    Map<String, Object> spec = new TreeMap<>();
    // with the escapes of RFC 2253: without them, an existing cluster would get another user name
    spec.put("commonName", IETFUtils.valueToString(new DERUTF8String(profile.commonName())));
    spec.put("duration", inGo(profile.validity()));
    spec.put("renewBefore", inGo(profile.validity().dividedBy(3)));
    spec.put("secretName", secret);
    spec.put("issuerRef", Map.of("group", GROUP, "kind", issuer.kind(), "name", issuer.name()));
    // the operator reads only PKCS#8
    String rotation = newKey ? "Always" : "Never";
    spec.put(
        "privateKey",
        Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", rotation));
    Map<String, Object> subject = new TreeMap<>();
    serial.ifPresent(number -> subject.put("serialNumber", number));
    if (!profile.organizations().isEmpty()) {
      subject.put("organizations", profile.organizations());
    }
    if (!subject.isEmpty()) {
      spec.put("subject", subject);
    }
    if (isCa) {
      spec.put("isCA", true);
      spec.put("usages", List.of("cert sign", "crl sign"));
    } else if (profile.dnsNames().isEmpty()) {
      spec.put("usages", List.of("digital signature", "client auth"));
    } else {
      spec.put("usages", List.of("digital signature", "server auth", "client auth"));
      spec.put("dnsNames", profile.dnsNames());
    }
    if (!profile.ipAddresses().isEmpty()) {
      var addresses = profile.ipAddresses().stream().map(InetAddresses::forString);
      spec.put("ipAddresses", addresses.map(InetAddresses::toAddrString).distinct().toList());
    }
    return spec;
  }

  /** As cert-manager writes it. */
  private static String inGo(Duration time) {
    return "%dh%dm%ds".formatted(time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }

  private GenericKubernetesResource findOrCreate(String kind, String name, Map<String, ?> spec) {
    GenericKubernetesResource wanted = new GenericKubernetesResource();
    wanted.setApiVersion(GROUP + "/v1");
    wanted.setKind(kind);
    wanted.setMetadata(Ownership.metadata(round.cluster(), name));
    wanted.setAdditionalProperty("spec", spec);
    return find(kind, name)
        .map(live -> adopt(Ownership.requireOwnedOrLeft(round.cluster(), live)))
        .orElseGet(() -> all(kind).resource(wanted).create());
  }

  private GenericKubernetesResource adopt(GenericKubernetesResource live) {
    JsonPatch patch = round.api().adoption(live);
    return patch.isEmpty()
        ? live
        : all(live.getKind()).resource(live).patch(JsonPatch.CONTEXT, patch.lockedTo(live));
  }

  private NonNamespaceOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>>
      all(String kind) {
    var type = new ResourceDefinitionContext.Builder().withGroup(GROUP).withVersion("v1");
    type.withKind(kind).withPlural(kind.toLowerCase(Locale.ROOT) + "s");
    type.withNamespaced(!kind.equals("ClusterIssuer"));
    return round
        .client()
        .genericKubernetesResources(type.build())
        .inNamespace(round.cluster().namespace());
  }

  /** Whether the certificate says what this version of the object asks for, and no other is due. */
  static boolean isSettled(GenericKubernetesResource certificate) {
    return has(certificate, "Ready") && !has(certificate, "Issuing");
  }

  private static boolean has(GenericKubernetesResource object, String condition) {
    long generation = object.getMetadata().getGeneration();
    List<Map<String, Object>> conditions = object.get("status", "conditions");
    return Stream.ofNullable(conditions)
        .flatMap(List::stream)
        .filter(one -> condition.equals(one.get("type")) && "True".equals(one.get("status")))
        .map(one -> one.get("observedGeneration"))
        .anyMatch(seen -> seen instanceof Number number && number.longValue() == generation);
  }
}
