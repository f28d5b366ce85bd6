package dev.requorum.e2e.instrumented;

import java.util.Set;

/**
 * A moment of a recovery: just before or after the operator calls one of its ports.
 *
 * @param place the phase, and the step of a rebuild, in the record at that time. For a call that
 *     stores a record it is the one in that record
 * @param call the port and the method, and of an announcement its reason
 * @param number which of those calls of the place that ask for something else, from 1. The same
 *     call made again has the same number
 */
public record CrashPoint(When when, String place, String call, int number) {

  private static final Set<String> READS =
      Set.of(
          "records.load",
          "workload.observe",
          "probe.probe",
          "restoration.find",
          "disks.find",
          "probe.hashes",
          "restoration.remains",
          "restoration.rehearse",
          "restoration.rehearseRestore",
          "membership.denial");

  /** On which side of the call. */
  public enum When {
    /** The call is not made yet. */
    BEFORE,
    /** What the call asks for is done. If it was refused or failed, there is no such moment. */
    AFTER
  }

  CrashPoint at(When side) {
    return new CrashPoint(side, place, call, number);
  }

  /** Whether the call only looks. */
  public boolean reads() {
    return READS.contains(call);
  }

  public boolean announces() {
    return call.startsWith("announcer.");
  }

  /** Whether the call changes the cluster, and not only what is recorded or announced. */
  boolean acts() {
    return !reads() && !announces() && !call.equals("records.store");
  }

  /** As in {@code before Rebuilding/Fence workload.resize}. */
  @Override
  public String toString() {
    String side = when == When.BEFORE ? "before " : "after ";
    return side + place + " " + call + (number > 1 ? "#" + number : "");
  }
}
