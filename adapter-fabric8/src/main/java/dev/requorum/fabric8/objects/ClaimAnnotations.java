package dev.requorum.fabric8.objects;

import com.google.common.base.Splitter;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.task.DirectoryNames;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@link VolumeMarks} as annotations of a PersistentVolumeClaim:
 *
 * <ul>
 *   <li>{@value #DIRECTORY}: the directory in use, by its name on the volume
 *   <li>{@value #MEMBER}: the member id, in hexadecimal, whose data is in it
 *   <li>{@value #KEPT}: {@code <incident>=<directory>}, separated by commas; {@code .} is the
 *       volume's own top
 *   <li>{@value #CLUSTER}: the uid of the EtcdCluster that the data belongs to
 * </ul>
 *
 * <p>If one of the first three is invalid, no member starts on the claim and it is never deleted as
 * unused: it has no directory, its member is nobody, and it keeps a directory for the incident
 * {@value VolumeMarks#UNREADABLE}, which cannot be acknowledged. Remove no directory from a claim
 * that is not {@link VolumeMarks#isReadable}.
 */
public final class ClaimAnnotations {

  public static final String DIRECTORY = "operator.etcd.io/data-directory";
  public static final String MEMBER = "operator.etcd.io/member";
  public static final String KEPT = "operator.etcd.io/kept-directories";
  public static final String CLUSTER = "operator.etcd.io/cluster-uid";

  /** The owner sets it to {@code true} to have the volume replaced. */
  public static final String REPLACE = "operator.etcd.io/replace-volume";

  /** Stands for a member that nobody is: where that of a claim cannot be read. */
  private static final MemberId NOBODY = new MemberId(0);

  private ClaimAnnotations() {}

  public static boolean isUnwanted(PersistentVolumeClaim claim) {
    return annotation(claim, REPLACE).equals(Optional.of("true"));
  }

  /** Returns the marks of this claim; never throws. */
  public static VolumeMarks of(PersistentVolumeClaim claim) {
    Optional<String> directory = annotation(claim, DIRECTORY);
    Optional<MemberId> member = annotation(claim, MEMBER).map(ClaimAnnotations::member);
    boolean valid =
        directory.stream().allMatch(DirectoryNames::isLeaf) && !member.equals(Optional.of(NOBODY));
    List<KeptDirectory> kept = new ArrayList<>();
    for (String entry : annotation(claim, KEPT).map(Splitter.on(',')::split).orElse(List.of())) {
      String[] parts = entry.trim().split("=", 2);
      if (parts.length == 2 && !parts[0].isBlank() && DirectoryNames.isDirectory(parts[1])) {
        kept.add(
            new KeptDirectory(
                parts[0], Optional.of(parts[1]).filter(name -> DirectoryNames.isLeaf(name))));
      } else {
        valid = false;
      }
    }
    if (valid) {
      return new VolumeMarks(directory, member, kept, annotation(claim, CLUSTER));
    }
    KeptDirectory unreadable =
        new KeptDirectory(VolumeMarks.UNREADABLE, Optional.of(VolumeMarks.UNREADABLE));
    if (!kept.contains(unreadable)) {
      kept.add(unreadable);
    }
    return new VolumeMarks(Optional.empty(), Optional.of(NOBODY), kept, annotation(claim, CLUSTER));
  }

  /** These annotations, with the marks in place of those that are there. */
  public static Map<String, String> with(Map<String, String> annotations, VolumeMarks marks) {
    Map<String, String> all = new TreeMap<>(annotations == null ? Map.of() : annotations);
    all.keySet().removeAll(List.of(DIRECTORY, MEMBER, KEPT));
    marks.directory().ifPresent(name -> all.put(DIRECTORY, name));
    marks.member().ifPresent(id -> all.put(MEMBER, id.toString()));
    marks.cluster().ifPresent(uid -> all.put(CLUSTER, uid));
    for (KeptDirectory kept : marks.kept()) {
      all.merge(
          KEPT,
          kept.incident() + "=" + kept.directory().orElse(DirectoryNames.TOP),
          "%s,%s"::formatted);
    }
    return all;
  }

  private static Optional<String> annotation(PersistentVolumeClaim claim, String name) {
    return Optional.ofNullable(claim.getMetadata().getAnnotations()).map(all -> all.get(name));
  }

  private static MemberId member(String text) {
    try {
      return MemberId.parse(text);
    } catch (NumberFormatException e) {
      return NOBODY;
    }
  }
}
