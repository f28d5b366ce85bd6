package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.RestoreOrder;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Every act that was asked of some ports, in order, as a word or two. */
final class ActLog implements Interceptor {

  final List<String> acts = new ArrayList<>();

  @Override
  public Object intercept(Call call) throws Throwable {
    if (call.isAct()) {
      acts.add(inWords(call.name(), call.arguments()));
    }
    return call.proceed();
  }

  private static String inWords(String act, Object[] of) {
    return switch (act) {
      case "resize" -> "Resize " + of[2];
      case "arm" -> "Arm " + of[2];
      case "writeInitialCluster" -> "Write " + inWords((InitialCluster) of[2]);
      case "restartPod", "evictPod" -> "Restart " + of[1];
      case "discardVolume" -> "Discard " + of[1];
      case "replaceVolume" -> "Replace volume of " + of[1];
      case "restore" -> "Restore " + ((RestoreOrder) of[2]).survivor();
      case "discard" -> "DiscardRestore";
      case "addLearner" -> "AddLearner " + ((URI) of[1]).getHost().split("\\.", 2)[0];
      default -> Character.toUpperCase(act.charAt(0)) + act.substring(1);
    };
  }

  private static String inWords(InitialCluster content) {
    return content.isSealed() ? "seal" : content.state().toString();
  }
}
