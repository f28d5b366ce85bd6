package dev.requorum.operator.round;

import dev.requorum.core.engine.Turn;
import dev.requorum.operator.certificates.Validity;
import dev.requorum.operator.database.Databases;
import dev.requorum.operator.status.Finding;
import dev.requorum.operator.status.Finding.Type;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.Reason;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Puts the results of the subjects into the report of a round. */
final class Aftermath {

  private Aftermath() {}

  static Finding finding(Validity certificates) {
    Type valid = Type.CERTIFICATES_VALID;
    String message = certificates.message();
    return switch (certificates.state()) {
      case VALID -> valid.is(true, Reason.CERTIFICATES_VALID, message);
      case ENDING -> valid.is(true, Reason.CERTIFICATE_ENDING, message);
      case EXPIRED -> valid.is(false, Reason.CERTIFICATE_EXPIRED, message);
      case UNKNOWN -> valid.is(Finding.Truth.UNKNOWN, Reason.EVIDENCE_INCOMPLETE, message);
    };
  }

  static void add(Databases.Report database, Turn turn, StatusReport report) {
    database.work().ifPresent(work -> report.working(Reason.DEFRAGMENTING, work));
    if (database.space().isPresent()) {
      Reason reason = database.space().get().reason();
      String message = database.space().get().message();
      report.set(Type.SPACE_LEFT.is(reason == Reason.DATABASE_HAS_ROOM, reason, message));
      if (reason == Reason.DATABASE_FILLING) {
        report.warn(
            "space-" + LocalDate.ofInstant(turn.observation().at(), ZoneOffset.UTC),
            reason,
            message);
      }
    }
  }
}
