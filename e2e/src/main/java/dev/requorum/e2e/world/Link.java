package dev.requorum.e2e.world;

/** The link between a host and the router. The kernel's token bucket filter can slow it down. */
public record Link(String host) {
  /** A burst is one full packet and a bit. Packets that would wait longer are dropped. */
  private static final String BUCKET = "root tbf burst 2000 latency 3s rate ";

  public static boolean canBeSlow() {
    return Command.succeeds("unshare -n tc qdisc add dev lo " + BUCKET + "1mbit");
  }

  /** Lets so many kilobits pass in a second, each way. */
  public void slow(int kilobits) {
    Command.shell(atBothEnds("replace", BUCKET + kilobits + "kbit"));
  }

  /** Does nothing if the host is gone. */
  public void mend() {
    Command.succeeds(atBothEnds("del", "root"));
  }

  private String atBothEnds(String verb, String queue) {
    return "tc qdisc %1$s dev %2$s %3$s; tc -n %2$s qdisc %1$s dev eth0 %3$s"
        .formatted(verb, host, queue);
  }
}
