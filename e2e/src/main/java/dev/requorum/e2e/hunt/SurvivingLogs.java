package dev.requorum.e2e.hunt;

import com.google.common.base.CharMatcher;
import com.google.common.io.MoreFiles;
import dev.requorum.e2e.clients.Request;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.Unchecked;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The WALs that members had before the first rebuild. They are searched byte by byte, so that this
 * does not depend on how the operator reads them.
 */
record SurvivingLogs(List<String> files) {
  static SurvivingLogs of(List<TestMember> members) {
    List<String> files = new ArrayList<>();
    for (TestMember member : members) {
      Path wal = member.disk().resolve(member.name()).resolve("member/wal");
      Unchecked.call(() -> MoreFiles.listFiles(wal)).stream()
          .filter(file -> file.toString().endsWith(".wal"))
          .map(file -> Unchecked.call(() -> Files.readString(file, StandardCharsets.ISO_8859_1)))
          .forEach(bytes -> files.add(CharMatcher.is('\0').trimTrailingFrom(bytes)));
    }
    return new SurvivingLogs(files);
  }

  /** A put is its key and its value, each after its tag and its length. */
  boolean hold(Request put) {
    String value = put.value().orElseThrow();
    String encoded =
        "\n" + (char) put.key().length() + put.key() + (char) 0x12 + (char) value.length() + value;
    return files.stream().anyMatch(bytes -> bytes.contains(encoded));
  }
}
