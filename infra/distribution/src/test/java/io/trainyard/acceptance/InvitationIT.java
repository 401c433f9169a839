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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People use the embedded mode of a host through its gateway, each from a home of their own. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class InvitationIT {
  @TempDir static Path folder;
  private static TestCluster host;
  private static String table;
  private static Guest alice;
  private static Guest bob;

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
    host = TestCluster.embedded(Map.of());
    table = TinyDataset.TABLE.content().write(folder).toString();
    alice = Guest.invited("alice");
    bob = Guest.invited("bob");
  }

  @AfterAll
  static void stop() {
    host.close();
  }

  @Test
  void twoPeopleUseTheSameNamesAndCannotDeleteEachOthersWork() throws IOException {
    String hers = alice.train(table);
    String his = bob.train(table);

    for (String reference : List.of("last", "first")) {
      assertThat(alice.show(reference).path("runId").asText()).isEqualTo(hers);
      assertThat(bob.show(reference).path("runId").asText()).isEqualTo(his);
    }
    assertThat(alice.show("last").path("dataset").asText()).isEqualTo("alice:fruits");
    assertThat(host.trainyard("show", "last").err()).contains("you have none");
    assertThat(alice.succeed("model", "label", "last", "hers").out()).contains(hers);
    assertThat(alice.succeed("model", "list", "--mine").out()).contains(hers).doesNotContain(his);
    assertThat(bob.run("rm", hers).err()).contains("belongs to alice");
    assertThat(bob.run("model", "rm", hers).err()).contains("belongs to alice");
    assertThat(host.succeed("history").out()).contains("bob");

    Path changed = Files.createDirectory(folder.resolve("changed")).resolve("fruits.csv");
    for (String name : List.of("bob:fruits-2", "bob:fruits-3")) {
      Files.writeString(
          changed, Files.readString(Path.of(table)) + "red," + name.charAt(11) + ",apple\n");
      assertThat(bob.show(bob.train(changed.toString())).path("dataset").asText()).isEqualTo(name);
    }
  }

  @Test
  void curlWorksWithThePrintedLine() {
    ShellCommand.Result me =
        ShellCommand.run(folder, Map.of("no_proxy", "*"), List.of("sh", "-c", alice.line("curl")));

    assertThat(me.json().path("name").asText()).as(me.err()).isEqualTo("alice");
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
                alice.line("python"), withOtherFingerprint(alice.line("join")), alice.line("join"));
    String python = RealWeights.python("client-python", "worker-node/client-python");
    String sources = Path.of("../../worker-node/client-python/src").toAbsolutePath().toString();

    ShellCommand.Result result =
        ShellCommand.run(
            folder,
            Map.of("TRAINYARD_HOME", bob.home().toString(), "PYTHONPATH", sources),
            List.of(python, "-c", program));

    assertThat(result.out())
        .as(result.err())
        .contains("alice bob", "another certificate")
        .contains("None alice [['loss', 7, 0.25]]", "kept/__init__.py");
  }

  @Test
  void aRemovalEndsTheCommandThatFollowsARun() throws IOException {
    Guest carol = Guest.invited("carol");
    assertThat(carol.succeed("status").out()).contains("You are carol, a member");
    assertThat(carol.run("worker", "add").err()).contains("works only where the cluster runs");
    carol.succeed(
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
    String run = carol.succeed("pause", "last", "--json").json().findValue("runId").asText();
    CompletableFuture<ShellCommand.Result> following =
        CompletableFuture.supplyAsync(
            () -> carol.run("logs", run, "--follow"), DaemonThreads.perTask("test"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            host.get("/metrics")
                .body()
                .lines()
                .anyMatch(line -> line.matches("trainyard_http_streams\\S* [1-9].*")));

    host.succeed("people", "remove", "carol");

    assertThat(following.join().err()).contains("revoked");
    assertThat(alice.succeed("people").out()).contains("alice (you)").doesNotContain("carol");
    Path file = carol.home().resolve("remote.json");
    String fingerprint =
        ShellCommand.parseJson(Files.readString(file)).path("fingerprint").asText();
    Files.writeString(
        file, Files.readString(file).replace(fingerprint, withOtherFingerprint(fingerprint)));
    assertThat(carol.run("runs").err()).contains("another certificate");
    carol.succeed("leave");
    assertThat(file).doesNotExist();
  }

  private static String withOtherFingerprint(String text) {
    return text.replaceFirst(".{8}$", "AAAAAAAA");
  }
}
