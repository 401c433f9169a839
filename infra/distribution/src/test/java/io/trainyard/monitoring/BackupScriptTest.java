package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script of the service {@code backup}, on the folders of an old and a new computer. */
@EnabledOnOs(OS.LINUX)
class BackupScriptTest {
  private static final String JOURNAL = "volumes/kafka-1/journal/0.log";
  private static final String TOKEN = "secrets/token";

  @TempDir Path folder;
  private Path file;
  private String running = "";

  @BeforeEach
  void saveACluster() throws IOException {
    // In place of Docker's name server.
    Path getent = write("bin/getent", "#!/bin/sh\n[ \"$2\" = \"$RUNNING\" ]\n");
    assertThat(getent.toFile().setExecutable(true)).isTrue();
    for (String computer : List.of("old", "new")) {
      Files.createDirectories(folder.resolve(computer + "/volumes/kafka-1"));
      Files.createDirectories(folder.resolve(computer + "/volumes/master"));
      write(computer + "/" + TOKEN, computer);
    }
    write("old/" + JOURNAL, "runs");
    file = folder.resolve("backup.tar.gz");
    assertThat(backup("old", "save >").exitCode()).isZero();
  }

  @Test
  void restoresTheDataButNoSecretThatMayHaveBeenReplaced() throws IOException {
    write("old/secrets/service-password", "old");
    write("old/secrets/grafana-password", "old");
    write("old/volumes/master/token-history/a.json", "{}");
    assertThat(backup("old", "save >").exitCode()).isZero();

    ShellCommand.Result result = backup("new", "restore <");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(folder.resolve("new/" + JOURNAL)).hasContent("runs");
    assertThat(folder.resolve("new/" + TOKEN)).hasContent("new");
    assertThat(folder.resolve("new/secrets/service-password")).doesNotExist();
    assertThat(folder.resolve("new/secrets/grafana-password")).hasContent("old");
    assertThat(folder.resolve("new/volumes/master").toFile().list()).containsExactly("restored");
  }

  @Test
  void aRestoreEndsTheSharingSoThatRemovedPeopleStayOut() throws IOException {
    Path key = write("new/secrets/certificate/key.p12", "new");
    write("old/secrets/certificate/key.p12", "old");
    assertThat(backup("old", "save >").exitCode()).isZero();

    assertThat(backup("new", "restore <").exitCode()).isZero();
    assertThat(key).doesNotExist();
    assertThat(folder.resolve("new/" + TOKEN)).doesNotExist();
  }

  @Test
  void doesNotRestoreOverData() throws IOException {
    Path own = write("new/volumes/master/.own", "mine");

    assertFails(backup("new", "restore <"), "The cluster has data");
    assertThat(own).hasContent("mine");
  }

  @Test
  void restoresNothingFromATruncatedFile() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 4));

    assertFails(backup("new", "restore <"), "Nothing was restored");
  }

  @Test
  void refusesWhileAServiceRuns() {
    running = "master";

    assertFails(backup("new", "restore <"), "The service master runs");
    assertFails(backup("old", "save >"), "The service master runs");
  }

  @Test
  void doesNotSaveWithoutDataOrSecrets() throws IOException {
    Files.delete(folder.resolve("old/" + TOKEN));

    assertFails(backup("new", "save >"), "The cluster has no data");
    assertFails(backup("old", "save >"), "set SECRETS_DIR");
  }

  @Test
  void theManualSavesToAPrivateFileOfItsOwn() throws IOException {
    followManual("umask", file);

    try (Stream<Path> files = Files.list(folder.resolve("home"))) {
      assertThat(Files.getPosixFilePermissions(files.findAny().orElseThrow()))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void theManualDeletesDataOnlyForAnIntactBackup() throws IOException {
    followManual("--volumes", write("empty.tar.gz", ""));
    assertThat(folder.resolve("calls")).doesNotExist();

    followManual("--volumes", file);
    assertThat(folder.resolve("calls")).content().contains("--volumes", "backup restore");
  }

  /** Runs the block of commands that has this word, with a Compose that only notes its calls. */
  private void followManual(String word, Path backup) throws IOException {
    Path compose = write("bin/docker-compose", "#!/bin/sh\necho \"$*\" >>calls\n");
    assertThat(compose.toFile().setExecutable(true)).isTrue();
    String page = InfraFiles.text(InfraFiles.ROOT.resolve("docs/operate/compose.md"));
    String commands =
        Stream.of(page.substring(page.indexOf("## Backup")).split("```"))
            .filter(block -> block.contains(word))
            .findFirst()
            .orElseThrow();
    Path home = Files.createDirectories(folder.resolve("home"));
    ShellCommand.run(
        folder,
        Map.of(
            "HOME", home.toString(), "PATH", folder.resolve("bin") + ":" + System.getenv("PATH")),
        List.of("sh", "-c", commands.replace("FILE", backup.toString())));
  }

  /** Each start writes the secrets' volumes again, and {@code threads} is about running workers. */
  @Test
  void theServiceHasEveryVolumeWithData() {
    JsonNode compose = InfraFiles.compose();

    assertThat(compose.path("volumes").fieldNames())
        .toIterable()
        .filteredOn(name -> !name.endsWith("-secrets") && !name.equals("threads"))
        .isNotEmpty()
        .allSatisfy(name -> {
          assertThat(compose.at("/services/backup/volumes").toString())
              .contains("\"" + name + ":/volumes/" + name + "\"");
          assertThat(compose.path("services").has(name)).as(name).isTrue();
        });
    assertThat(compose.at("/services/backup/logging/driver").asText()).isEqualTo("none");
  }

  private void assertFails(ShellCommand.Result result, String message) {
    assertThat(result.exitCode()).isOne();
    assertThat(result.err()).contains(message);
    assertThat(folder.resolve("new/volumes/kafka-1")).isEmptyDirectory();
    assertThat(folder.resolve("new/" + TOKEN)).hasContent("new");
  }

  private ShellCommand.Result backup(String computer, String redirected) {
    String script = InfraFiles.COMPOSE.resolve("backup.sh").toString();
    return ShellCommand.run(
        folder.resolve(computer + "/volumes"),
        Map.of("RUNNING", running, "PATH", folder.resolve("bin") + ":" + System.getenv("PATH")),
        List.of("sh", "-c", "bash \"$0\" " + redirected + "\"$1\"", script, file.toString()));
  }

  private Path write(String name, String content) throws IOException {
    Path path = folder.resolve(name);
    Files.createDirectories(path.getParent());
    return Files.writeString(path, content);
  }
}
