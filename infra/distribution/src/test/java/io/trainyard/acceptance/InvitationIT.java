package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People use the embedded mode of a host through its gateway, each from a home of their own. */
@Tag("long")
@ClassPosition(TestCluster.WITH_PEOPLE)
@SuppressWarnings("NullAway.Init")
class InvitationIT {
  @TempDir static Path folder;
  private static TestCluster host;
  private static String table;
  private static Guest anna;
  private static Guest ben;

  private record Guest(Path home, JsonNode invitation) {
    static Guest invited(String name) {
      Guest guest = new Guest(folder.resolve(name), host.succeed("invite", name, "--json").json());
      guest.succeed(guest.line("join").replace("trainyard ", "").split(" ", -1));
      return guest;
    }

    /** A line of the invitation, with the address of loopback. */
    String line(String kind) {
      return invitation
          .required(kind)
          .asText()
          .replaceFirst("(join |https://)\\S+:(\\d+)", "$1127.0.0.1:$2");
    }

    ShellCommand.Result run(String... words) {
      return new TrainyardCommand(
              host.home(), Map.of("TRAINYARD_HOME", home.toString()), List.of(words))
          .run();
    }

    ShellCommand.Result succeed(String... words) {
      ShellCommand.Result result = run(words);
      assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
      return result;
    }

    String train(String file) {
      String command = "train mlp FILE --label fruit --name first --epochs 1 --folds 1 --json";
      String[] words = command.split(" ", -1);
      words[2] = file;
      return succeed(words).lastJson().findValue("runId").asText();
    }

    JsonNode show(String run) {
      return succeed("show", run, "--json").json();
    }
  }

  @BeforeAll
  static void invite() throws IOException {
    host = TestCluster.sharedWithPeople();
    table = TinyDataset.TABLE.content().write(folder).toString();
    anna = Guest.invited("anna");
    ben = Guest.invited("ben");
  }

  @Test
  void twoPeopleUseTheSameNamesAndCannotDeleteEachOthersWork() throws IOException {
    String hers = anna.train(table);
    assertThat(ben.run("show", "last").err()).contains("you have none");
    String his = ben.train(table);

    for (String reference : List.of("last", "first")) {
      assertThat(anna.show(reference).path("runId").asText()).isEqualTo(hers);
      assertThat(ben.show(reference).path("runId").asText()).isEqualTo(his);
    }
    assertThat(anna.show("last").path("dataset").asText()).isEqualTo("anna:fruits");
    ShellCommand.Result ofHost = host.trainyard("show", "last", "--json");
    assertThat(ofHost.out() + ofHost.err())
        .containsAnyOf("you have none", "runId")
        .doesNotContain(hers, his);
    assertThat(anna.succeed("model", "label", "last", "hers").out()).contains(hers);
    assertThat(anna.succeed("model", "list", "--mine").out()).contains(hers).doesNotContain(his);
    assertThat(ben.run("rm", hers).err()).contains("belongs to anna");
    assertThat(ben.run("model", "rm", hers).err()).contains("belongs to anna");
    assertThat(host.succeed("history").out()).contains("ben");

    Path changed = Files.createDirectory(folder.resolve("changed")).resolve("fruits.csv");
    for (String name : List.of("ben:fruits-2", "ben:fruits-3")) {
      Files.writeString(
          changed, Files.readString(Path.of(table)) + "red," + name.charAt(11) + ",apple\n");
      assertThat(ben.show(ben.train(changed.toString())).path("dataset").asText()).isEqualTo(name);
    }
  }

  @Test
  void curlWorksWithThePrintedLine() {
    ShellCommand.Result me =
        ShellCommand.run(folder, Map.of("no_proxy", "*"), List.of("sh", "-c", anna.line("curl")));

    assertThat(me.json().path("name").asText()).as(me.err()).isEqualTo("anna");
  }

  @Test
  void pythonWorksWithThePrintedLineAndInAJoinedHome() {
    String program =
        """
        import trainyard
        print(%s.me.name, trainyard.connect().me.name)
        try:
            trainyard.connect("%s")
        except trainyard.AccessError as error:
            print(error)
        with trainyard.init("invited-script", address="%s") as run:
            run.log({"loss": 0.25}, step=7)
            run.save(trainyard.__file__)
        stored = trainyard.connect().run("invited-script")
        print(stored.wait(), stored.details()["submittedBy"], stored.metrics().values.tolist())
        print(*stored.download(folder="kept"))
        """
            .formatted(
                anna.line("python"), withOtherFingerprint(anna.line("join")), anna.line("join"));
    String python = RealWeights.python("client-python", "worker-node/client-python");
    String sources = Path.of("../../worker-node/client-python/src").toAbsolutePath().toString();

    ShellCommand.Result result =
        ShellCommand.run(
            folder,
            Map.of("TRAINYARD_HOME", ben.home().toString(), "PYTHONPATH", sources),
            List.of(python, "-c", program));

    assertThat(result.out())
        .as(result.err())
        .contains("anna ben", "another certificate")
        .contains("None anna [['loss', 7, 0.25]]", "kept/__init__.py");
  }

  @Test
  void aRemovalEndsTheCommandThatFollowsARun() throws IOException {
    Guest clara = Guest.invited("clara");
    assertThat(clara.succeed("status").out()).contains("You are clara, a member");
    assertThat(clara.run("worker", "add").err()).contains("works only where the cluster runs");
    clara.succeed(
        "train",
        "mlp",
        table,
        "--epochs",
        "1000",
        "--label",
        "fruit",
        "--patience",
        "0",
        "--detach");
    String run = clara.succeed("pause", "last", "--json").json().findValue("runId").asText();
    CompletableFuture<ShellCommand.Result> following =
        CompletableFuture.supplyAsync(
            () -> clara.run("logs", run, "--follow"), DaemonThreads.perTask("test"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            host.get("/metrics")
                .body()
                .lines()
                .anyMatch(line -> line.matches("trainyard_http_streams\\S* [1-9].*")));

    host.succeed("people", "remove", "clara");

    assertThat(following.join().err()).contains("revoked");
    assertThat(anna.succeed("people").out()).contains("anna (you)").doesNotContain("clara");
    Path file = clara.home().resolve("remote.json");
    String fingerprint =
        ShellCommand.parseJson(Files.readString(file)).path("fingerprint").asText();
    Files.writeString(
        file, Files.readString(file).replace(fingerprint, withOtherFingerprint(fingerprint)));
    assertThat(clara.run("runs").err()).contains("another certificate");
    clara.succeed("leave");
    assertThat(file).doesNotExist();
  }

  private static String withOtherFingerprint(String text) {
    return text.replaceFirst(".{8}$", "AAAAAAAA");
  }
}
