package dev.requorum.operator.fleet;

import dev.requorum.resources.world.OperatorWorld;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How many requests the API server has served until one moment, by its own metrics. */
record ServedRequests(String metrics) {

  static ServedRequests now() {
    return new ServedRequests(OperatorWorld.shared().admin().raw("/metrics"));
  }

  /** By names such as {@code pods status PATCH}, without watches. */
  Map<String, Double> byKind() {
    Map<String, Double> counts = sums("apiserver_request_total", "resource|subresource|verb");
    counts.keySet().removeIf(kind -> kind.contains("WATCH"));
    return counts;
  }

  /** By names such as {@code service-accounts workload-low}: FlowSchema and priority level. */
  Map<String, Double> byPriority() {
    return sums("apiserver_flowcontrol_dispatched_requests_total", "flow_schema|priority_level");
  }

  private Map<String, Double> sums(String metric, String labels) {
    Pattern label = Pattern.compile("(?<=\\b(?:%s)=\")[^\"]+".formatted(labels));
    Matcher line =
        Pattern.compile("(?m)^%s\\{(.*)} ([0-9.e+]+)$".formatted(metric)).matcher(metrics);
    Map<String, Double> sums = new TreeMap<>();
    while (line.find()) {
      var values = label.matcher(line.group(1)).results().map(MatchResult::group);
      sums.merge(
          values.collect(Collectors.joining(" ")), Double.valueOf(line.group(2)), Double::sum);
    }
    return sums;
  }
}
