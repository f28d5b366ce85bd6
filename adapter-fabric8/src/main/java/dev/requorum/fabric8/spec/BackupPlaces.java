package dev.requorum.fabric8.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupPlace;
import java.util.List;
import java.util.Optional;

/**
 * Converts between a destination as a manifest gives it, and the place that a record keeps of it.
 */
public final class BackupPlaces {

  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** The fields of a provider that say where files are. All others say how they are reached. */
  private static final List<String> WHERE =
      List.of("endpoint", "bucket", "account", "container", "claimName");

  private BackupPlaces() {}

  /** The place names Secrets, but has no password of a proxy. */
  public static BackupPlace of(DestinationSpec destination) {
    ObjectNode fields = JSON.valueToTree(destination);
    if (destination.proxy != null) {
      fields.put("proxy", destination.proxy.replaceFirst("//.*@", "//"));
    }
    return of(fields).orElseThrow();
  }

  /** Reads a destination that was stored as JSON; empty for anything else. */
  public static Optional<BackupPlace> of(JsonNode fields) {
    if (fields == null || !fields.isObject()) {
      return Optional.empty();
    }
    String provider = fields.path("provider").asText();
    ArrayNode location = JSON.createArrayNode().add(provider);
    WHERE.forEach(name -> location.add(fields.path(provider).path(name).asText()));
    location.add(fields.path("prefix").asText().replaceFirst("/$", ""));
    return Optional.of(new BackupPlace(location.toString(), fields.toString()));
  }

  /** Reads the access of a place; empty for any other text. */
  public static Optional<BackupPlace> parse(String access) {
    try {
      return of(JSON.readTree(access));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** The destination as JSON. */
  public static JsonNode fields(BackupPlace place) {
    try {
      return JSON.readTree(place.access());
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("this adapter did not make the place " + place, e);
    }
  }

  /**
   * How a pod reaches a place. The manifest's way counts if it leads there, because keys are
   * renewed.
   */
  public static DestinationSpec reaching(BackupPlace place, DestinationSpec manifest) {
    return place.isAt(of(manifest)) ? manifest : asRecorded(place, manifest);
  }

  /**
   * The way of that time. The manifest only gives the password, if it has the same proxy.
   *
   * @throws PortFailure if the place is no destination
   */
  public static DestinationSpec asRecorded(BackupPlace place, DestinationSpec manifest) {
    try {
      JsonNode fields = fields(place);
      DestinationSpec former = JSON.treeToValue(fields, DestinationSpec.class);
      if (fields.path("proxy").equals(fields(of(manifest)).path("proxy"))) {
        former.proxy = manifest.proxy;
      }
      return former;
    } catch (JsonProcessingException e) {
      throw new PortFailure("read a destination in status.backup", e.getOriginalMessage());
    }
  }
}
