package dev.requorum.ports.record;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup that passed a test restore with all keys of the members. If a log continues it, time and
 * revision are those of the end of the log.
 *
 * @param name identifies the backup
 * @param takenAt it contains all writes before this time
 * @param revision its last revision
 */
public record Backup(String name, Instant takenAt, long revision) {
  private static final Pattern FILE = Pattern.compile(".*/([0-9]{8}T[0-9]{6}Z)-([0-9]{1,18})[.].*");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX");

  /** With the time and the revision of its file; unchanged if its name does not have them. */
  public Backup withoutLog() {
    Matcher parts = FILE.matcher(name);
    try {
      return parts.matches()
          ? new Backup(
              name, TIME.parse(parts.group(1), Instant::from), Long.parseLong(parts.group(2)))
          : this;
    } catch (DateTimeParseException e) {
      return this;
    }
  }

  /** Names it by the time under which a human finds its file. */
  public String inWords() {
    Backup file = withoutLog();
    return "the backup of " + file.takenAt + (revision > file.revision ? " with its log" : "");
  }
}
