package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** {@code spec} of an EtcdUser. */
@ValidationRule(
    value = "self.clusterRef == oldSelf.clusterRef",
    message = "spec.clusterRef is immutable: create another EtcdUser")
@ValidationRule(
    value =
        "has(self.secret) && has(self.secret.name) ? has(oldSelf.secret) && has(oldSelf.secret.name) && self.secret.name == oldSelf.secret.name : !has(oldSelf.secret) || !has(oldSelf.secret.name)",
    message = "spec.secret.name is immutable: create another EtcdUser")
public class EtcdUserSpec implements SparseJson {

  public static final String CERTIFICATE = "Certificate";

  private static final String KEYS =
      "['endpoint', 'address', 'username', 'password', 'ca.crt', 'tls.crt', 'tls.key', 'rebuild']";

  @JsonPropertyDescription("The EtcdCluster. Immutable.")
  @Required
  public Cluster clusterRef;

  @JsonPropertyDescription("The keys that the user may use.")
  @Required
  @Size(min = 1, max = 64)
  public List<Access> access;

  @JsonPropertyDescription(
      "How the user logs in: with a Password, or with a Certificate if the cluster demands one from clients. With a password, etcd's Go client can open no new watch after its token has ended, so give such programs a Certificate.")
  @Pattern("^(Password|Certificate)$")
  @Default("Password")
  public String login;

  @JsonPropertyDescription(
      "The Secret with the address and the login, in the namespace of the EtcdUser.")
  public SecretShape secret;

  public static class Cluster implements SparseJson {

    @Required
    @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
    @Size(max = 50)
    public String name;

    @JsonPropertyDescription("The default is the namespace of the EtcdUser.")
    @Pattern(EtcdUser.NAMESPACE)
    public String namespace;
  }

  public static class Access implements SparseJson {

    @JsonPropertyDescription(
        "All keys that begin with this, such as /service/. The empty prefix stands for all keys.")
    @Required
    @Size(max = 1024)
    public String prefix;

    @JsonPropertyDescription("Read, Write or ReadWrite.")
    @Required
    @Pattern("^(Read|Write|ReadWrite)$")
    public String permission;
  }

  public static class SecretShape implements SparseJson {

    @JsonPropertyDescription("The default is <name>-etcd. Immutable.")
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
    @Size(max = 253)
    public String name;

    @JsonPropertyDescription("Other names for its keys, such as {ca.crt: etcd-client-ca.crt}.")
    @Size(max = 8)
    @ValidationRule(
        value = "self.all(key, key in " + KEYS + ")",
        message =
            "spec.secret.keys can rename only endpoint, address, username, password, ca.crt, tls.crt, tls.key and rebuild")
    public Map<String, String> keys;
  }
}
