package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** {@code spec.auth} of an EtcdCluster. */
public class AuthSpec implements SparseJson {

  public static final String NO_TOKEN_OPTION =
      "spec.etcdOptions must not set --auth-token if spec.auth is used without client certificates: the operator sets it itself";

  /** Matches that option; in RE2 and Java. */
  public static final String TOKEN_OPTION = "^--?auth-token([= ].*)?$";

  @JsonPropertyDescription("Whether etcd's authentication is on. The default is true.")
  public Boolean enabled;

  @JsonPropertyDescription(
      "Whether members with spec.tls demand a certificate from clients. If not, users log in with a password. Peers always need a certificate. The default is true.")
  public Boolean clientCertificates;

  @JsonPropertyDescription(
      "A Secret with the password of etcd's user root in the key password. The operator logs in with it where members refuse it, because authentication was turned on by hand.")
  @Size(min = 1, max = 253)
  public String rootPasswordSecret;

  @JsonPropertyDescription(
      "The namespaces that may have EtcdUsers of this cluster. Its own may have them on all keys, unless it is listed.")
  @Size(max = 1000)
  public List<Allowed> namespaces;

  public static class Allowed implements SparseJson {

    @JsonPropertyDescription("The name of the namespace.")
    @Required
    @Pattern(EtcdUser.NAMESPACE)
    public String name;

    @JsonPropertyDescription(
        "Each prefix that one of its users asks for must begin with one of these. The empty one allows all keys.")
    @Required
    @Size(max = 64)
    public List<@Size(max = 1024) String> prefixes;
  }
}
