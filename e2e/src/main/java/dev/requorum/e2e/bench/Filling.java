package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.IntStream;

/** What a large cluster is filled with, in values of 2 to 100 KB. */
enum Filling {
  /** Like the objects of Kubernetes. gzip makes it four to five times smaller. */
  KUBERNETES_TEXT,
  /** Decimal ones. gzip halves them, and is at its slowest. */
  RANDOM_DIGITS;

  private static final String OBJECT =
      """
      {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-%1$s","namespace":"team-%2$d",\
      "uid":"%3$s%4$s","labels":{"app":"web","pod-template-hash":"%5$s"},"ownerReferences":[{\
      "apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-%5$s","uid":"%6$s%7$s",\
      "controller":true,"blockOwnerDeletion":true}]},"spec":{"containers":[{"name":"web",\
      "image":"registry.example.com/web@sha256:%8$s%9$s%10$s%11$s","imagePullPolicy":\
      "IfNotPresent","terminationMessagePath":"/dev/termination-log"}],"nodeName":"node-%2$d",\
      "serviceAccountName":"default"},"status":{"phase":"Running","containerStatuses":[{\
      "name":"web","ready":true,"containerID":"containerd://%12$s%13$s%14$s%15$s"}]}}
      """;

  /** Writes a quarter under each of the prefixes {@code /registry/pods/0} to {@code 3}. */
  void write(Member member, int mebibytes) {
    long bytes = ((long) mebibytes << 20) / 4;
    IntStream.range(0, 4).parallel().forEach(quarter -> write(member, quarter, bytes));
  }

  private void write(Member member, int quarter, long bytes) {
    Random random = new Random(quarter);
    long written = 0;
    for (int i = 0; written < bytes; i++) {
      int length = random.nextInt(2_000, 100_000);
      String value =
          this == RANDOM_DIGITS
              ? new String(random.ints(length, '0', '9' + 1).toArray(), 0, length)
              : text(random, length);
      if (member.put("/registry/pods/%d-%d".formatted(quarter, i), value)) {
        written += value.length();
      }
    }
  }

  private static String text(Random random, int length) {
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      Object[] details = random.longs(15).mapToObj(HexFormat.of()::toHexDigits).toArray();
      details[1] = random.nextInt(500);
      text.append(OBJECT.formatted(details));
    }
    return text.toString();
  }
}
