package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.localcluster.port.RequestedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files of infra/server, and the commands of docs/operate/server.md that install them. */
@EnabledOnOs(OS.LINUX)
class ServerRecipeTest {
  private static final Path INFRA = InfraFiles.ROOT.resolve("infra");
  private static final Path SERVER = INFRA.resolve("server");
  private static final String OLDEST = "nightly-2020-01-01T033000Z.zip";
  private static final String OLDER = "nightly-2020-01-02T033000Z.zip";
  private static final String OWN = "nightly-before-the-exam.zip";

  @TempDir Path root;

  @Test
  void theManualInstallsEveryFileAndSystemdAcceptsTheUnits() throws IOException {
    Path analyze = OptionalTool.orSkip("systemd-analyze", "systemd");
    install();
    try (Stream<Path> files = Files.list(SERVER)) {
      assertThat(installCommands())
          .contains(files.map(file -> "server/" + file.getFileName()).toList());
    }
    assertThat(root.resolve(found("trainyard-backup.service", "ExecStart=/bin/bash /(\\S+)")))
        .exists();

    // systemd also checks that the programs exist, but Trainyard is not installed here.
    ShellCommand.Result result =
        shell(
            "cd etc/systemd/system && sed -i s,/usr/bin/trainyard,/bin/true, * && "
                + analyze
                + " verify ./*");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(result.err()).doesNotContain("trainyard");
  }

  @Test
  void prometheusAcceptsTheInstalledConfigurationWithTheAlerts() throws IOException {
    Path promtool = OptionalTool.orSkip("promtool", "prometheus");
    install();

    ShellCommand.Result result = shell(promtool + " check config etc/prometheus/prometheus.yml");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("1 rule files found");
  }

  @Test
  void prometheusReadsThePortsThatTheUnitRequires() {
    Map<String, Integer> read = new TreeMap<>();
    for (JsonNode job : InfraFiles.yaml(SERVER.resolve("prometheus.yml")).path("scrape_configs")) {
      for (JsonNode target : job.path("static_configs")) {
        String node = target.at("/labels/node").asText();
        assertThat(node).startsWith(job.path("job_name").asText());
        read.put(node, Integer.valueOf(target.at("/targets/0").asText().replace("127.0.0.1:", "")));
      }
    }

    assertThat(RequestedPorts.parse(found("trainyard.service", "TRAINYARD_PORTS=(.+)")).explicit())
        .isEqualTo(read);
  }

  @Test
  void aBackupDeletesOnlyTheOldestNightlyFiles() throws IOException {
    assertThat(backUp("touch \"$2\"", 2).exitCode()).isZero();

    assertThat(root.resolve("backups").toFile().list())
        .hasSize(3)
        .contains(OLDER, OWN)
        .doesNotContain(OLDEST);
  }

  @Test
  void aFailedBackupAndAWrongCountDeleteNothing() throws IOException {
    assertThat(backUp("exit 1", 1).exitCode()).isOne();
    assertThat(backUp("touch \"$2\"", 0).err()).contains("at least 1");

    assertThat(root.resolve("backups").toFile().list()).containsOnly(OLDEST, OLDER, OWN);
  }

  /** Runs the script beside three backups, with a {@code trainyard} that has this line. */
  private ShellCommand.Result backUp(String trainyard, int kept) throws IOException {
    Files.writeString(root.resolve("trainyard"), "#!/bin/sh\n" + trainyard + "\n");
    return shell(
        "chmod +x trainyard && mkdir -p backups && (cd backups && touch %s %s %s) && PATH=$PWD:$PATH bash '%s' backups %d"
            .formatted(OLDEST, OLDER, OWN, SERVER.resolve("rotating-backup.sh"), kept));
  }

  /** Copies the files as the manual says, but below the temporary folder. */
  private void install() throws IOException {
    Files.createDirectories(root.resolve("etc/systemd/system"));
    Files.createDirectories(root.resolve("etc/prometheus"));
    String commands = installCommands().replace(" /", " " + root + "/");
    ShellCommand.Result result = ShellCommand.run(INFRA, Map.of(), List.of("sh", "-ec", commands));
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  private static String installCommands() {
    String page = InfraFiles.text(InfraFiles.ROOT.resolve("docs/operate/server.md"));
    return String.join(
        "\n", page.lines().filter(line -> line.matches("install .* server/.*")).toList());
  }

  private static String found(String unit, String pattern) {
    return Pattern.compile(pattern)
        .matcher(InfraFiles.text(SERVER.resolve(unit)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private ShellCommand.Result shell(String line) {
    return ShellCommand.run(root, Map.of(), List.of("sh", "-c", line));
  }
}
