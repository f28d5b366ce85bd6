package dev.requorum.resources.api;

import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.DATE;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.ports.ClusterRef;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A user of an EtcdCluster, for one application. The operator keeps a Secret for it. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@AdditionalPrinterColumn(
    name = "Message",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].message")
@ValidationRule(
    value = "has(self.spec)",
    message = "spec is required: give at least spec.clusterRef and spec.access")
@ValidationRule(
    value = "size(self.metadata.name) <= 200",
    message = "metadata.name must have at most 200 characters: a Secret is named after it")
public class EtcdUser extends CustomResource<EtcdUserSpec, EtcdUser.Status>
    implements Namespaced, SparseJson {

  private static final long serialVersionUID = 1L;

  static final String NAMESPACE = "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$";

  public static class Status implements SparseJson {

    @JsonPropertyDescription("The generation of the manifest that the operator observed last.")
    public Long observedGeneration;

    @JsonPropertyDescription("Ready.")
    public List<Condition> conditions;

    @JsonPropertyDescription("The name of the user in etcd.")
    public String username;

    @JsonPropertyDescription(
        "A hash of all that user and Secret were written for. They are looked at again when it changes.")
    public String writtenFor;

    @JsonPropertyDescription("When they are looked at again in any case.")
    public String nextLook;

    @JsonPropertyDescription("Which login the user has. Each one has another username.")
    public Login login;
  }

  public static class Login implements SparseJson {
    @JsonPropertyDescription("How many it had before.")
    public Integer number;

    @JsonPropertyDescription("Whether the Secret has had it.")
    public Boolean issued;

    @JsonPropertyDescription(
        "The last rotation of the cluster's secrets that the user has followed.")
    public String rotation;

    @JsonPropertyDescription("Whether the login before it works until that rotation revokes it.")
    public Boolean keepsFormer;
  }

  @Override
  @Default(EtcdCluster.UNOBSERVED)
  public Status getStatus() {
    return super.getStatus();
  }

  public String namespace() {
    return getMetadata().getNamespace();
  }

  public ClusterRef cluster() {
    return new ClusterRef(
        Objects.requireNonNullElse(spec.clusterRef.namespace, namespace()), spec.clusterRef.name);
  }

  public boolean logsInByCertificate() {
    return EtcdUserSpec.CERTIFICATE.equals(spec.login);
  }

  public String secretName() {
    return Optional.ofNullable(spec.secret)
        .map(secret -> secret.name)
        .orElse(getMetadata().getName() + "-etcd");
  }

  /** The name that a key has in its Secret. */
  public String secretKey(String usual) {
    return Optional.ofNullable(spec.secret)
        .map(secret -> secret.keys)
        .map(keys -> keys.get(usual))
        .orElse(usual);
  }
}
