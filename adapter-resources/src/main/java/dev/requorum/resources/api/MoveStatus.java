package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Worded;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import io.fabric8.generator.annotation.Required;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code status.move} of an EtcdCluster: a {@link MoveRecord}. */
public class MoveStatus implements SparseJson {
  @JsonPropertyDescription("Moving, MovedIn or MovedBack.")
  @Required
  public String phase;

  @JsonPropertyDescription("The hash of the plan that was approved.")
  @Required
  public String plan;

  @JsonPropertyDescription("The settings that must not change until the move has ended.")
  @Required
  public String settings;

  @JsonPropertyDescription("The cluster id of the source, in hexadecimal.")
  @Required
  public String clusterID;

  @JsonPropertyDescription("How many members the source had.")
  @Required
  public Integer sourceSize;

  @JsonPropertyDescription("The selectors that the Services of the source had, by their names.")
  public Map<String, Map<String, String>> services;

  @JsonPropertyDescription("The members of the source that have not left yet.")
  public List<OldMemberStatus> oldMembers;

  @JsonPropertyDescription("Whether a human has confirmed that all clients use the new members.")
  public Boolean clientsMoved;

  @JsonPropertyDescription("The id of the member that the operator last set out to remove.")
  public String removing;

  @JsonPropertyDescription("Since when there is no quorum, and no old member answers.")
  public String lostAt;

  public static class OldMemberStatus implements SparseJson {
    @Required public String id;
    @Required public String name;
    @Required public String peerURL;
    @Required public String clientURL;

    static OldMemberStatus of(OldMember member) {
      OldMemberStatus status = new OldMemberStatus();
      status.id = member.id().toString();
      status.name = member.name();
      status.peerURL = member.peerUrl().toString();
      status.clientURL = member.clientUrl().toString();
      return status;
    }

    OldMember read() {
      return new OldMember(MemberId.parse(id), name, URI.create(peerURL), URI.create(clientURL));
    }
  }

  public static MoveStatus of(MoveRecord move) {
    MoveStatus status = new MoveStatus();
    status.phase = move.phase().word();
    status.plan = move.plan().hash();
    status.settings = move.plan().settings();
    status.clusterID = move.plan().clusterId().toString();
    status.sourceSize = move.plan().size();
    status.services = move.plan().services();
    status.oldMembers = move.members().stream().map(OldMemberStatus::of).toList();
    status.clientsMoved = move.clientsMoved();
    status.removing = move.removing().map(MemberId::toString).orElse(null);
    status.lostAt = move.lostAt().map(Instant::toString).orElse(null);
    return status;
  }

  MoveRecord read() {
    try {
      return new MoveRecord(
          Worded.of(MoveRecord.Phase.class, phase),
          new MoveRecord.Plan(
              plan,
              settings,
              ClusterId.parse(clusterID),
              sourceSize,
              Objects.requireNonNullElse(services, Map.of())),
          Stream.ofNullable(oldMembers).flatMap(List::stream).map(OldMemberStatus::read).toList(),
          Boolean.TRUE.equals(clientsMoved),
          Optional.ofNullable(removing).map(MemberId::parse),
          Optional.ofNullable(lostAt).map(Instant::parse));
    } catch (DateTimeParseException | IllegalArgumentException e) {
      throw new PortFailure("read status.move", e);
    }
  }
}
