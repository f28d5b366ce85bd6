package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.S3Server;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("A guest kube-apiserver that has lost the ConfigMaps of one namespace")
class GuestConfigMapsRecipeTest extends RecipeScenario {

  @Test
  @DisplayName(
      "gets them back while it runs: a watch sees that, and another namespace keeps its later writes")
  void getsThemBack(@TempDir Path files) throws Exception {
    terminal.install("kube-apiserver");
    startCluster();
    type("recipes.md", "etcduser/guest");
    var s3 = S3Server.start(OwnCluster.HOST, files, new S3Server.Access("id", "key"));
    afterTest(s3::close);
    backUpTo(s3);
    cluster.change("backup: {continuous: {every: 1s}}");
    mountSecretOf("guest");
    type("recipes.md", "openssl genrsa");
    HostProgram server = startProgram("server", onHost(shown("recipes.md", "exec kube-apiserver")));
    server.await(
        "the API server is ready", () -> terminal.attempt(guest("get --raw /readyz")).equals("ok"));
    cluster.await("the log runs", () -> cluster.status().backup.log.completeAt != null);
    terminal.type(guest("create namespace shop"));
    terminal.type(guest("create configmap a -n shop --from-literal=price=1"));
    terminal.type(guest("create configmap b -n shop --from-literal=price=2"));
    String content = guest("get configmaps -n shop -o jsonpath={..uid}{..price}");
    String before = terminal.type(content);
    HostProgram watch =
        startProgram(
            "watch",
            guest("get configmaps -n shop --watch --output-watch-events --request-timeout=0"));
    watch.await("the watch has both", () -> added(watch) == 2);
    terminal.type(guest("delete configmaps --all -n shop"));
    terminal.type(guest("create configmap later -n default"));
    long last = member(0).status().revision();
    cluster.await("the log has the mistake", () -> cluster.status().backup.log.revision >= last);

    String history =
        terminal.type(
            shown("go-back.md", "requorum history demo")
                .replace("/shop/", "/registry/configmaps/shop/"));
    Matcher row =
        Pattern.compile("Z +([0-9]+)-[0-9]+ +deleted 2 keys in /registry/configmaps/shop/")
            .matcher(history);
    assertThat(row.find()).as(history).isTrue();
    terminal.type(
        "echo yes | "
            + shown("recipes.md", "requorum restore demo")
                .replace("4711", "" + (Long.parseLong(row.group(1)) - 1)));

    watch.await("the same watch has both again", () -> added(watch) == 4);
    assertThat(terminal.type(content)).endsWith("1 2").isEqualTo(before);
    assertThat(terminal.type(guest("get configmaps -n default -o name"))).contains("later");
  }

  private static long added(HostProgram watch) {
    return watch.output().lines().filter(line -> line.startsWith("ADDED")).count();
  }
}
