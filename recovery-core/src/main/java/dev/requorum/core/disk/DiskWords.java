package dev.requorum.core.disk;

import dev.requorum.ports.disk.DiskContent;

/** Says what a disk holds. Each text can follow "The disk of demo-0". */
public final class DiskWords {
  /** For a disk that lacks what its member once had. */
  public static final String WENT_BACK = "has gone back in time";

  private DiskWords() {}

  /** Its state in a few words. */
  public static String state(DiskContent disk) {
    return switch (disk.state()) {
      case WHOLE -> "is whole";
      case EMPTY -> "is empty";
      case WAL_DAMAGED -> "has a damaged WAL";
      case DATABASE_DAMAGED -> "has a damaged database";
      case BOTH_DAMAGED -> "has a damaged WAL and database";
    };
  }

  static String of(String state, DiskContent disk, boolean own) {
    String damage = disk.damage().isEmpty() ? "" : " (%s)".formatted(disk.damage());
    String owner =
        disk.owner()
            .map(its -> "member %s of cluster %s".formatted(its.member(), its.cluster()))
            .map(whose -> ". It has the data of " + (own ? "" : "another member: ") + whose)
            .orElse("");
    String last =
        disk.log()
            .map(DiskContent.Log::last)
            .or(disk::lastUsableEntry)
            .map(
                entry ->
                    ". Its last entry has term %d and index %d"
                        .formatted(entry.term(), entry.index()))
            .orElse("");
    return state + damage + owner + last;
  }
}
