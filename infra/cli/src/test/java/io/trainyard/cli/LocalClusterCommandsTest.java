package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.process.ProcessIdentity;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalClusterCommandsTest {
  @TempDir Path home;

  @Test
  void reportsThatTheClusterIsNotRunning() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("status")).isEqualTo(1);
    assertThat(commandSession.out()).contains("The local cluster is not running");
    assertThat(commandSession.run("status", "--json")).isEqualTo(1);
    assertThat(commandSession.out().strip()).isEqualTo("{\"cluster\":null,\"services\":[]}");
    assertThat(commandSession.run("down")).isZero();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the local cluster does not run there")
  void downEndsASupervisorThatDoesNotAnswer() throws Exception {
    assertThat(stopSilentSupervisor(TrainyardHome.open(home)))
        .contains("The local cluster has stopped");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the local cluster does not run there")
  void downOnAJoinedComputerSaysThatOnlyItsWorkersStop() throws Exception {
    TrainyardHome joined = TrainyardHome.open(TrainyardHome.open(home).joined());
    Files.createDirectories(joined.joinedClusterFile().getParent());
    Files.writeString(joined.joinedClusterFile(), "{}");

    assertThat(stopSilentSupervisor(joined))
        .contains("the shared cluster goes on")
        .doesNotContain("local cluster");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "status --json", "runs", "storage", "token", "down"})
  void anyCommandFinishesAKilledRestoreAndSaysSo(String command) throws Exception {
    Files.createDirectories(home.resolve("before-restore-1/box-default/data/former"));
    Files.createDirectories(home.resolve("restoring/box-default/data/restored"));
    Files.writeString(
        home.resolve("downtime.json"),
        "{\"restore\": {\"former\": \"before-restore-1\"}, \"committed\": true}");
    CommandSession session = new CommandSession(home, false, "");

    session.run(command.split(" ", -1));

    assertThat(command.equals("down") ? session.out() : session.err())
        .startsWith("A restore was interrupted, and has now been finished.");
    assertThat(home.resolve("box-default/data/restored")).exists();
    assertThat(home.resolve("downtime.json")).doesNotExist();
  }

  @Test
  void formerDataIsDeletedOnlyIfTheUserAgrees() throws Exception {
    Path former = Files.createDirectories(home.resolve("before-restore-1"));
    Files.writeString(former.resolve("desktop.json"), "{}");
    CommandSession script = new CommandSession(home, false, "");

    assertThat(script.run("storage", "--free")).isZero();
    assertThat(script.out()).contains("`trainyard storage --delete-former` deletes 2 ");
    assertThat(script.run("storage", "--delete-former")).isEqualTo(2);
    assertThat(new CommandSession(home, true, "n\n").run("storage", "--delete-former"))
        .isEqualTo(2);
    assertThat(former).exists();

    assertThat(script.run("storage", "--delete-former", "--yes", "--json")).isZero();
    assertThat(script.out()).contains("\"freedBytes\":2}");
    assertThat(former).doesNotExist();
  }

  private String stopSilentSupervisor(TrainyardHome active) throws Exception {
    Process supervisor = new ProcessBuilder("sleep", "600").start();
    int port;
    try (ServerSocket closed = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }
    try {
      ProcessIdentity process = ProcessIdentity.of(supervisor.pid()).orElseThrow();
      Path file = active.supervisorFile();
      Files.writeString(file, Json.text(Map.of("process", process, "port", port)));
      CommandSession commandSession = new CommandSession(home, false, "");

      assertThat(commandSession.run("down")).as("%s", commandSession.err()).isZero();

      assertThat(supervisor.isAlive()).isFalse();
      return commandSession.out();
    } finally {
      supervisor.destroyForcibly();
    }
  }

  @Test
  void joinRefusesTooManyWorkersBeforeItUsesTheToken() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("join", "127.0.0.1:1", "TOKEN", "--workers", "99")).isEqualTo(1);
    assertThat(commandSession.err()).contains("1 to 64 workers, not 99");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-B", "-h", "-V", "--"})
  void joinTakesATokenThatBeginsWithADash(String start) {
    CommandSession commandSession = new CommandSession(home, false, "");
    String gateway = "127.0.0.1:" + PortAvailability.ofThisMachine().anyFree("127.0.0.1");
    String token = start + "a".repeat(42);

    assertThat(commandSession.run("join", gateway, token, "--name", "laptop")).isEqualTo(1);
    assertThat(commandSession.err()).as("it tries to connect").contains(gateway);
    assertThat(commandSession.run("join", gateway, token, "--nmae", "laptop")).isEqualTo(2);
  }

  @Test
  void upAndJoinRefuseZeroThreadsBeforeTheyStartAnything() {
    CommandSession commandSession = new CommandSession(home, false, "");
    String refusal = "A computer can have 1 to 1024 threads, not 0.";

    assertThat(commandSession.run("up", "--threads", "0")).isEqualTo(1);
    assertThat(commandSession.err().strip()).isEqualTo(refusal);
    assertThat(commandSession.run("join", "127.0.0.1:1", "TOKEN", "--threads", "0")).isEqualTo(1);
    assertThat(commandSession.err().strip()).isEqualTo(refusal);
    assertThat(commandSession.run("up", "--compose", "--threads", "2")).isEqualTo(2);
    assertThat(commandSession.err()).contains("--threads");
  }

  @Test
  void everyCommandHasHelp() {
    CommandSession commandSession = new CommandSession(home, false, "");

    for (String command : List.of("start", "up", "down", "status", "doctor")) {
      assertThat(commandSession.run(command, "--help")).isZero();
      assertThat(commandSession.out()).contains("Usage: trainyard " + command);
    }
    assertThat(commandSession.run()).isZero();
    assertThat(commandSession.out()).contains("Usage: trainyard");
  }

  @Test
  void printsTheVersionsOfTrainyardJavaAndTheSystem() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("--version")).isZero();
    assertThat(commandSession.out().lines()).hasSize(2);
    assertThat(commandSession.out())
        .startsWith("Trainyard ")
        .contains("Java " + System.getProperty("java.version"), System.getProperty("os.name"));
  }

  @Test
  void exitsWithTwoAfterWrongUsage() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("up", "--workers", "many")).isEqualTo(2);
    assertThat(commandSession.run("upp")).isEqualTo(2);
    assertThat(commandSession.err()).contains("upp");
  }

  @Test
  void rejectsInvalidOptionsInOneSentence() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("up", "--workers", "0")).isEqualTo(1);
    assertThat(commandSession.err().strip()).isEqualTo("--workers must be at least 1.");
    assertThat(commandSession.run("up", "--workers", "65")).isEqualTo(1);
    assertThat(commandSession.run("up", "--port", "master")).isEqualTo(1);
    assertThat(commandSession.err()).contains("NAME=PORT");
  }

  @Test
  void rejectsOptionsOfTheLocalClusterForContainers() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("up", "--compose", "--full")).isEqualTo(2);
    assertThat(commandSession.err()).contains("MASTER_PORT");
    assertThat(commandSession.run("--cluster", "compose", "up", "--workers", "1")).isEqualTo(2);
    assertThat(commandSession.err()).contains("at least two workers");
    assertThat(commandSession.run("--cluster", "moon", "runs")).isEqualTo(2);
    assertThat(commandSession.run("down", "--compose", "--purge")).isEqualTo(2);
    assertThat(commandSession.err()).contains("--yes");
  }

  @Test
  void theEmbeddedModeRefusesWhatNeedsACluster() {
    CommandSession commandSession = new CommandSession(home, false, "");

    assertThat(commandSession.run("--cluster", "embedded", "up", "--share")).isEqualTo(2);
    assertThat(commandSession.err()).contains("trainyard --cluster box up");
  }

  @Test
  void aCommandThatOnlyReadsStartsNoClusterAndMovesNothing() throws Exception {
    CommandSession commandSession = new CommandSession(home, false, "");
    assertThat(commandSession.run("runs")).isEqualTo(1);
    assertThat(commandSession.err()).contains("`trainyard start`");

    Files.createDirectories(home.resolve("box-full/data"));
    assertThat(commandSession.run("--cluster", "embedded", "runs")).isEqualTo(1);

    assertThat(commandSession.err()).contains("`trainyard up --full`");
    assertThat(home.resolve("supervisor.log")).doesNotExist();
  }

  @Test
  void deletesDataOnlyAfterTheUserConfirms() throws Exception {
    Path box = Files.createDirectories(home.resolve("box-default"));
    Files.writeString(box.resolve(LocalClusterFolder.FINGERPRINT_FILE), "x");
    Path stranger = Files.createDirectories(home.resolve("box-of-chocolates"));

    assertThat(new CommandSession(home, false, "y\n").run("down", "--purge")).isEqualTo(2);
    assertThat(new CommandSession(home, true, "\n").run("down", "--purge")).isEqualTo(2);
    assertThat(box).exists();

    CommandSession yes = new CommandSession(home, true, "y\n");
    assertThat(yes.run("down", "--purge")).isZero();
    assertThat(yes.out()).contains("Permanently delete " + box);
    assertThat(box).doesNotExist();
    assertThat(stranger).exists();
  }

  @Test
  void aPurgeOfOneModeKeepsTheDataOfTheOther() throws Exception {
    for (String name : List.of("box-embedded", "box-default", "box-full")) {
      Files.writeString(
          Files.createDirectory(home.resolve(name)).resolve(LocalClusterFolder.FINGERPRINT_FILE),
          "x");
    }
    CommandSession session = new CommandSession(home, false, "");

    assertThat(session.run("--cluster", "embedded", "down", "--purge", "--yes")).isZero();

    assertThat(home.resolve("box-embedded")).doesNotExist();
    assertThat(home.resolve("box-default")).exists();
    assertThat(home.resolve("box-full")).exists();
  }
}
