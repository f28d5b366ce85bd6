package dev.requorum.e2e.clients;

import static dev.requorum.e2e.clients.Request.get;
import static dev.requorum.e2e.clients.Request.put;
import static dev.requorum.e2e.clients.Request.swap;
import static dev.requorum.e2e.clients.Story.begin;
import static dev.requorum.e2e.clients.Story.whole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.clients.Answer.Entry;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The judge of what clients were told")
class JudgeTest {
  private static final Entry KEPT = new Entry("k", "b", 3);
  private static final Entry ONCE = new Entry("once", "c", 4);
  private static final Entry LOST = new Entry("k", "d", 5);
  private static final Entry LAST = new Entry("k", "e", 1005);
  private static final Request PUT_F = put("f", "f");

  @Test
  @DisplayName("wants each acknowledged write, unless an account says that it is lost")
  void acknowledgedWrites() {
    accepts(begin().end(LOST, ONCE));
    accepts(whole().end(LAST, ONCE));
    refuses(begin().end(LOST), "put once = c, asked of member 0: acknowledged at revision 4");
    refuses(whole().end(LAST), "no account says that it is lost");
    refuses(whole().fresh(PUT_F, 1006).end(LAST, ONCE), "no account says that it is lost");
    assertThat(whole().end(LAST, ONCE))
        .hasToString("8 requests, 5 writes acknowledged, 1 of them lost, 2 clusters");
  }

  @Test
  @DisplayName(
      "wants each acknowledged write that a surviving disk holds, whatever the account says")
  void heldByADisk() {
    Judge judge = begin().lost().end(KEPT, ONCE);

    assertThat(judge.goneThoughHeld(request -> true))
        .singleElement()
        .asString()
        .contains("put k = d", "a surviving disk holds it");
    assertThat(judge.goneThoughHeld(request -> !request.equals(put("k", "d")))).isEmpty();
  }

  @Test
  @DisplayName(
      "wants each acknowledged write that the continuous log holds, whatever the account says")
  void heldByTheLog() {
    Judge judge = begin().lost().end(KEPT, ONCE);

    assertThat(judge.goneThoughLogged(0, 5))
        .singleElement()
        .asString()
        .contains("put k = d", "the continuous log holds it");
    assertThat(judge.goneThoughLogged(0, 4)).isEmpty();
  }

  @Test
  @DisplayName("allows more to be kept than reported only if the survivor could not be asked")
  void retainedRevision() {
    refuses(begin().lost().end(LOST, ONCE), "it is there, though it is lost");
    accepts(begin().inexact().atLeast(0).lost().end(LOST, ONCE));
    refuses(begin().inexact().atLeast(0).lost().end(LOST), "no account says that it is lost");
  }

  @Test
  @DisplayName("wants as many lost as reported, counting unanswered writes before the loss")
  void lowerBound() {
    accepts(begin().unanswered(PUT_F).atLeast(2).lost().end(KEPT, ONCE));
    accepts(begin().othersMayHaveLost(1).atLeast(2).lost().end(KEPT, ONCE));
    refuses(begin().othersMayHaveLost(1).atLeast(3).lost().end(KEPT, ONCE), "and 1 may be");
    refuses(begin().atLeast(2).lost().end(KEPT, ONCE), "1 writes are lost and 0 may be");
    refuses(begin().atLeast(2).lost().unanswered(PUT_F).end(KEPT, ONCE), "and 0 may be");
  }

  @Test
  @DisplayName("refuses a fork, and a cluster without an account unless that is lost too")
  void forks() {
    refuses(whole().old(PUT_F, 6).end(LAST, ONCE), "two clusters answer");
    refuses(whole().old(PUT_F, 6).blocked(), "two clusters answer");
    Story forced = begin().forced().lost().fresh(PUT_F, 5).old(get("k"), 5, LOST);
    refuses(forced.end(KEPT, ONCE, f(5)), "two clusters answer");
    refuses(begin().told(PUT_F, "cc", "4", 6).end(LOST, ONCE), "no account names it");
    accepts(begin().lost().told(PUT_F, "cc", "4", 2000).blocked());
  }

  @Test
  @DisplayName("allows revisions to be used again only after a rebuild by force")
  void revisions() {
    accepts(begin().forced().lost().fresh(get("k"), 4, KEPT).fresh(PUT_F, 5).end(KEPT, ONCE, f(5)));
    refuses(begin().lost().fresh(PUT_F, 6).end(KEPT, ONCE), "this must be after 1004");
    refuses(whole().fresh(PUT_F, 1005).end(LAST, ONCE, f(1005)), "one revision has two writes");
    refuses(whole().fresh(get("never"), 1004).end(LAST, ONCE), "revisions go back");
  }

  @Test
  @DisplayName("allows an unanswered write one effect at most, and one that was not sent none")
  void effects() {
    accepts(whole().unanswered(PUT_F).end(LAST, ONCE));
    Story late = whole().unanswered(PUT_F).fresh(get("f"), 1005).fresh(get("f"), 1006, f(1006));
    accepts(late.end(LAST, ONCE, f(1006)));
    refuses(late.end(LAST, ONCE, f(1007)), "two revisions have one write");
    refuses(whole().neverSent(PUT_F).end(LAST, ONCE, f(1006)), "nobody can have written");
    refuses(whole().end(LAST, ONCE, f(1006)), "nobody can have written");
    Story swaps = whole().fresh(swap("f", 0, "f"), 1006).fresh(swap("f", 0, "g"), 1006, f(1006));
    accepts(swaps.end(LAST, ONCE, f(1006)));
  }

  @Test
  @DisplayName("has Porcupine refuse and draw stale reads and swaps, on either side of the loss")
  void linearizability(@TempDir Path directory) {
    Optional<Path> program = Binaries.find("check-history");
    assumeTrue(program.isPresent(), "e2e/binaries/ensure.sh check-history builds it, and needs Go");
    var checker = new Linearizability(program.get());
    Path file = directory.resolve("history.json");
    Function<Story, String> verdict =
        story -> String.join("", checker.violations(story.fresh(PUT_F, 1010).blocked(), file));
    String illegal = " are not known to be linearizable (Illegal)";

    Story sound = whole().unanswered(put("k", "u")).fresh(swap("k", 1005, "s"), 1007);
    assertThat(verdict.apply(sound.fresh(get("k"), 1007, new Entry("k", "s", 1007)))).isEmpty();
    assertThat(verdict.apply(begin().lost())).contains("nothing is proven");
    Story staleBefore = begin().old(get("k"), 5, KEPT).lost().fresh(get("k"), 1004, KEPT);
    assertThat(verdict.apply(staleBefore)).contains("cluster 1" + illegal);
    for (Story staleAfter :
        List.of(
            whole().fresh(get("k"), 1005, KEPT),
            begin().lost().fresh(get("k"), 1004, new Entry("k", "a", 2)),
            whole().fresh(swap("k", 3, "s"), 1006))) {
      assertThat(verdict.apply(staleAfter)).contains("cluster 2" + illegal);
    }
    assertThat(directory.resolve("history.json.2.html")).isNotEmptyFile();
  }

  private static Entry f(long revision) {
    return new Entry("f", "f", revision);
  }

  private static void accepts(Judge judge) {
    assertThat(judge.violations()).isEmpty();
  }

  private static void refuses(Judge judge, String violation) {
    assertThat(judge.violations()).anyMatch(said -> said.contains(violation));
  }
}
