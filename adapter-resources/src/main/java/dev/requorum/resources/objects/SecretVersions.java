package dev.requorum.resources.objects;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.fabric8.objects.ApiServer;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Notices that Secrets were edited or deleted. A watch would need the right to read all Secrets, so
 * each one is read again by its name.
 */
public final class SecretVersions {

  /** Short enough that an edited Secret is noticed and repaired within a minute. */
  private static final Duration READ_AGAIN = Duration.ofSeconds(45);

  /** For one call, so that many Secrets hold up no recovery. The next call goes on. */
  private static final Duration LONGEST = Duration.ofSeconds(1);

  private static final String UNREADABLE = "unreadable";

  /**
   * One version of a Secret.
   *
   * @param version its resource version; empty text if it does not exist
   */
  public record Seen(String namespace, String name, String version) {

    public static Seen of(Secret secret) {
      var its = secret.getMetadata();
      return new Seen(its.getNamespace(), its.getName(), its.getResourceVersion());
    }

    private String key() {
      return namespace + "/" + name;
    }
  }

  private record Read(String version, Instant at) {}

  private final ApiServer api;
  private final InstantSource clock;
  private final Cache<String, Read> last =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofHours(1)).build();

  public SecretVersions(ApiServer api, InstantSource clock) {
    this.api = api;
    this.clock = clock;
  }

  /** Takes a version that the caller has just read or written. */
  public void note(Seen secret) {
    last.put(secret.key(), new Read(secret.version(), clock.instant()));
  }

  /** Those that have another version by now, or cannot be read. Reads those that are due. */
  public List<Seen> changed(Collection<Seen> secrets) {
    Instant now = clock.instant();
    List<Seen> due =
        secrets.stream()
            .filter(one -> !now.isBefore(readAt(one).plus(READ_AGAIN)))
            .sorted(Comparator.comparing(this::readAt))
            .toList();
    for (int i = 0; i < due.size() && clock.instant().isBefore(now.plus(LONGEST)); i++) {
      note(read(due.get(i)));
    }
    return secrets.stream()
        .filter(one -> last(one).filter(read -> !read.version().equals(one.version())).isPresent())
        .toList();
  }

  private Seen read(Seen secret) {
    String version =
        ApiServer.fact(() -> api.find(Secret.class, secret.namespace(), secret.name()))
            .map(found -> found.map(Seen::of).map(Seen::version).orElse(""))
            .value()
            .orElse(UNREADABLE);
    return new Seen(secret.namespace(), secret.name(), version);
  }

  private Instant readAt(Seen secret) {
    return last(secret).map(Read::at).orElse(Instant.EPOCH);
  }

  private Optional<Read> last(Seen secret) {
    return Optional.ofNullable(last.getIfPresent(secret.key()));
  }
}
