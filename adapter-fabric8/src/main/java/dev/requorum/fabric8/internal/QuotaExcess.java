package dev.requorum.fabric8.internal;

import com.google.common.base.Splitter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The API server's refusal of a pod for which a ResourceQuota has no room now. */
final class QuotaExcess {

  private static final Pattern WORDS =
      Pattern.compile("exceeded quota: \\S+, requested: (\\S+), used: (\\S+), limited: (\\S+)");

  private QuotaExcess() {}

  static boolean isOne(String refusal) {
    return WORDS.matcher(refusal).find();
  }

  /** Whether there is room as soon as these pods are gone. */
  static boolean endsWith(String refusal, Collection<Pod> pods) {
    Matcher words = WORDS.matcher(refusal);
    if (!words.find()) {
      return false;
    }
    for (String resource : amounts(words.group(1)).keySet()) {
      BigDecimal needed = amount(words.group(1), resource).add(amount(words.group(2), resource));
      if (needed.subtract(held(resource, pods)).compareTo(amount(words.group(3), resource)) > 0) {
        return false;
      }
    }
    return true;
  }

  private static Map<String, String> amounts(String list) {
    return Splitter.on(',').withKeyValueSeparator('=').split(list);
  }

  private static BigDecimal amount(String list, String resource) {
    return Quantity.parse(amounts(list).get(resource)).getNumericalAmount();
  }

  private static BigDecimal held(String resource, Collection<Pod> pods) {
    if (resource.equals("pods") || resource.equals("count/pods")) {
      return BigDecimal.valueOf(pods.size());
    }
    return pods.stream()
        .flatMap(pod -> pod.getSpec().getContainers().stream())
        .flatMap(container -> Stream.ofNullable(container.getResources()))
        .map(all -> resource.startsWith("limits.") ? all.getLimits() : all.getRequests())
        .flatMap(all -> Stream.ofNullable(all.get(resource.replaceAll("(limits|requests)\\.", ""))))
        .map(Quantity::getNumericalAmount)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }
}
