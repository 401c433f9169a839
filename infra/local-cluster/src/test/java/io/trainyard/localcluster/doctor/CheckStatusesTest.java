package io.trainyard.localcluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.JavaInstallation;
import io.trainyard.system.converter.InstallCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The statuses of the checks at their limits. */
class CheckStatusesTest {
  private static final long GB = 1_000_000_000L;
  private static final Path SOMEWHERE = Path.of("/home/ada/my folder");

  @TempDir Path folder;

  @Test
  void namesTheJavaOfCassandraAndFailsForAMissingJavaExecutable() {
    Path program = Path.of(System.getProperty("java.home"), "bin", "java");

    assertThat(java("25.0.2+8", program, Path.of("/jdk-17/bin/java")).found())
        .isEqualTo("Java 25.0.2 from Someone, " + program + "; Cassandra uses /jdk-17/bin/java");
    assertThat(java("25", program, null))
        .isEqualTo(
            DoctorFinding.ok(
                "Java",
                "Java 25 from Someone, "
                    + program
                    + "; a local cluster downloads Java 17 for Cassandra"));
    assertThat(java("25", folder.resolve("java"), program).status()).isEqualTo(CheckStatus.FAILS);
  }

  @Test
  void warnsUntilAConverterOfSoundsIsInstalled() throws IOException {
    DoctorFinding without = ProgramChecks.sounds(folder.toString());
    assertThat(without.status()).isEqualTo(CheckStatus.WARNING);
    assertThat(without.remedy()).containsIgnoringCase("ffmpeg");

    assertThat(Files.createFile(folder.resolve("afconvert")).toFile().setExecutable(true)).isTrue();
    assertThat(ProgramChecks.sounds(folder.toString()).found())
        .contains("WebM", InstallCommand.ofFfmpeg());
    assertThat(Files.createFile(folder.resolve("ffmpeg")).toFile().setExecutable(true)).isTrue();
    assertThat(ProgramChecks.sounds(folder.toString()).status()).isEqualTo(CheckStatus.OK);
  }

  private static DoctorFinding java(String version, Path program, @Nullable Path services) {
    return ProgramChecks.java(
        Runtime.Version.parse(version),
        "Someone",
        program,
        Optional.ofNullable(services).map(java -> new JavaInstallation(java, "17")));
  }

  @Test
  void failsIfTheDiskIsTooFullForNewData() {
    assertThat(SystemLimitChecks.diskSpace(2 * GB - 1, SOMEWHERE))
        .extracting(DoctorFinding::status, DoctorFinding::remedy)
        .containsExactly(CheckStatus.FAILS, "du -sh '/home/ada/my folder'/*");
    assertThat(SystemLimitChecks.diskSpace(2 * GB, SOMEWHERE).status())
        .isEqualTo(CheckStatus.WARNING);
    assertThat(SystemLimitChecks.diskSpace(4 * GB, SOMEWHERE).status()).isEqualTo(CheckStatus.OK);
  }

  @Test
  void suggestsAClusterThatFitsIntoTheMemory() {
    assertThat(memory(1 * GB, 1 * GB).status()).isEqualTo(CheckStatus.FAILS);
    assertThat(memory(8 * GB, 2 * GB))
        .extracting(DoctorFinding::status, DoctorFinding::remedy)
        .containsExactly(CheckStatus.WARNING, "trainyard up --workers 1");
    assertThat(memory(8 * GB, GB / 3).found())
        .endsWith("a cluster with one worker needs 1.9 GB; close other programs");
    assertThat(memory(8 * GB, 3 * GB).found())
        .endsWith("which is too little for the full local cluster");
    assertThat(memory(8 * GB, 7 * GB))
        .isEqualTo(DoctorFinding.ok("Memory", "7.0 GB of 8.0 GB available"));
  }

  @Test
  void theEmbeddedModeNeedsLessMemory() {
    assertThat(new MemoryCheck(GB + GB / 2, GB).examine(Optional.empty(), true).status())
        .isEqualTo(CheckStatus.OK);
    assertThat(new MemoryCheck(8 * GB, GB / 2).examine(Optional.empty(), true).status())
        .isEqualTo(CheckStatus.WARNING);
    assertThat(new MemoryCheck(GB / 2, GB / 2).examine(Optional.empty(), true).status())
        .isEqualTo(CheckStatus.FAILS);
  }

  @Test
  void warnsIfAProcessCanOpenOnlyFewFiles() {
    assertThat(SystemLimitChecks.openFiles(1024).remedy()).isEqualTo("ulimit -n 65536");
    assertThat(SystemLimitChecks.openFiles(4096).status()).isEqualTo(CheckStatus.OK);
  }

  @Test
  void suggestsHowToInstallRedis(@TempDir Path empty) throws IOException {
    TrainyardHome home = TrainyardHome.open(empty);
    Installation installation = new Installation.Distribution(empty);
    String command =
        OS.MAC.isCurrentOs() ? "brew install valkey" : "sudo apt-get install redis-server";

    assertThat(ProgramChecks.redis(home, installation, "", false))
        .isEqualTo(DoctorFinding.fails("Redis", "Redis does not start on this machine", command));
    assertThat(ProgramChecks.redis(home, installation, "", true).status())
        .isEqualTo(CheckStatus.OK);
  }

  @Test
  void distinguishesAnUnsupportedProcessorFromAMissingLibrary() throws Exception {
    String report = "INFO loading\n{\"maths\":{\"blasCore\":\"SkylakeX\",\"simd\":true}}\n";
    String crash = "# A fatal error\n#  SIGILL (0x4) at pc=0x00007f\n";

    assertThat(NativeLibrariesCheck.judge(new Outcome(0, report), SOMEWHERE).get(0))
        .isEqualTo(
            DoctorFinding.ok(
                "Maths",
                "The native libraries load with OpenBLAS for SkylakeX, and Java's vectors are fast"));
    assertThat(NativeLibrariesCheck.judge(new Outcome(134, crash), SOMEWHERE).get(0).found())
        .startsWith("This processor lacks instructions");
    assertThat(
            NativeLibrariesCheck.judge(new Outcome(1, "INFO x\nlibfoo.so is missing\n"), SOMEWHERE)
                .get(0))
        .isEqualTo(
            DoctorFinding.fails("Maths", "libfoo.so is missing", "rm -r '/home/ada/my folder'"));
    assertThat(
            NativeLibrariesCheck.judge(new Outcome(Outcome.TIMED_OUT, ""), SOMEWHERE)
                .get(0)
                .status())
        .isEqualTo(CheckStatus.WARNING);
  }

  @Test
  void onlyWarnsIfTheControlCenterCannotOpen() {
    String library = "java.lang.UnsatisfiedLinkError: libgtk-3.so.0: cannot open shared object\n";

    assertThat(DisplayCheck.none().status()).isEqualTo(CheckStatus.WARNING);
    assertThat(DisplayCheck.judge(new Outcome(0, ""), "Linux").status()).isEqualTo(CheckStatus.OK);
    assertThat(DisplayCheck.judge(new Outcome(1, library), "Linux"))
        .extracting(DoctorFinding::status, DoctorFinding::found)
        .containsExactly(
            CheckStatus.WARNING, "The control center needs libgtk-3.so.0, which is missing");
    assertThat(DisplayCheck.judge(new Outcome(1, "Unable to load glass GTK library.\n"), "Linux"))
        .extracting(DoctorFinding::found, DoctorFinding::remedy)
        .containsExactly(
            "The control center needs GTK 3, which is missing", InstallCommand.ofWindowLibraries());
    assertThat(DisplayCheck.judge(new Outcome(1, "Unable to open DISPLAY\n"), "Linux").found())
        .isEqualTo("The control center cannot open: Unable to open DISPLAY");
  }

  @Test
  void reportsWhichClustersCanRun() {
    Optional<String> missing = Optional.of("127.0.0.2");

    assertThat(
            new SupportedClustersCheck("Linux", DockerStatus.MISSING)
                .judge(Optional.empty(), null, Optional.empty()))
        .extracting(DoctorFinding::status)
        .isEqualTo(CheckStatus.OK);
    assertThat(
            new SupportedClustersCheck("Mac OS X", DockerStatus.READY)
                .judge(Optional.empty(), null, missing)
                .remedy())
        .isEqualTo("sudo ifconfig lo0 alias 127.0.0.2 up");
    assertThat(
            new SupportedClustersCheck("Windows 11", DockerStatus.READY)
                .judge(Optional.empty(), ClusterKind.BOX, missing))
        .extracting(DoctorFinding::status, DoctorFinding::remedy)
        .containsExactly(CheckStatus.FAILS, "trainyard --cluster embedded start");
    assertThat(
            new SupportedClustersCheck("Linux", DockerStatus.MISSING)
                .judge(Optional.empty(), ClusterKind.COMPOSE, Optional.empty())
                .status())
        .isEqualTo(CheckStatus.FAILS);
  }

  @Test
  void suggestsHowToMakeTheDockerEngineUsable() {
    Outcome stopped = new Outcome(1, "Cannot connect to the Docker daemon at unix:///x.sock.\n");
    Outcome forbidden = new Outcome(1, "permission denied while trying to connect to x.sock\n");

    assertThat(DockerStatus.judge(new Outcome(0, "Server:\n"))).isEqualTo(DockerStatus.READY);
    assertThat(DockerStatus.judge(new Outcome(Outcome.NOT_STARTED, "")))
        .isEqualTo(DockerStatus.MISSING);
    assertThat(clusters(stopped, false))
        .isEqualTo(
            DoctorFinding.warning(
                "Clusters",
                "The local cluster can run here, but not the cluster in containers: the Docker"
                    + " engine does not answer",
                "sudo systemctl start docker"));
    assertThat(clusters(new Outcome(Outcome.TIMED_OUT, ""), false))
        .isEqualTo(clusters(stopped, false));
    assertThat(clusters(forbidden, false).remedy()).startsWith("sudo usermod -aG docker");
    assertThat(clusters(stopped, true).status()).isEqualTo(CheckStatus.FAILS);
  }

  @Test
  void theEmbeddedModeGetsNoAdviceThatOnlyAClusterNeeds() {
    for (String system : List.of("Linux", "Mac OS X", "Windows 11")) {
      assertThat(
              new SupportedClustersCheck(system, DockerStatus.STOPPED)
                  .judge(Optional.empty(), ClusterKind.EMBEDDED, Optional.of("127.0.0.2")))
          .extracting(DoctorFinding::status, DoctorFinding::remedy)
          .containsExactly(CheckStatus.OK, null);
    }
  }

  @Test
  void failsWithoutEncoders() throws IOException {
    String report = "{'maths':{},'encoders':{'reason':'b'}}";

    assertThat(NativeLibrariesCheck.judge(new Outcome(0, report.replace('\'', '"')), SOMEWHERE))
        .extracting(DoctorFinding::check, DoctorFinding::status, DoctorFinding::remedy)
        .containsExactly(
            tuple("Maths", CheckStatus.OK, null),
            tuple("Trees", CheckStatus.OK, null),
            tuple("Encoders", CheckStatus.FAILS, null));
  }

  @Test
  void adviceFitsTheShellOfTheSystem() {
    Shell windows = Shell.of("Windows 11");

    assertThat(windows.set("HOME", "/a/folder")).isEqualTo("$env:HOME = 'C:\\a\\folder'");
    assertThat(windows.set("PROXY", "http://a")).isEqualTo("$env:PROXY = 'http://a'");
    assertThat(windows.delete(Path.of("O'Neil"))).isEqualTo("Remove-Item -Recurse 'O''Neil'");
    assertThat(Shell.of("Mac OS X").set("HOME", "/a/folder")).isEqualTo("export HOME=/a/folder");
    assertThat(DockerStatus.MISSING.remedy("Windows 11"))
        .isEqualTo("Remove-Item Env:TRAINYARD_CLUSTER");
    assertThat(DockerStatus.FORBIDDEN.remedy("Mac OS X")).isEqualTo("open -a Docker");
    assertThat(DisplayCheck.judge(new Outcome(1, "no"), "Windows 11").remedy()).isNull();
    assertThat(DisplayCheck.judge(new Outcome(1, "no"), "Mac OS X").remedy()).isNull();
  }

  private static DoctorFinding clusters(Outcome info, boolean wantsCompose) {
    return new SupportedClustersCheck("Linux", DockerStatus.judge(info))
        .judge(Optional.empty(), wantsCompose ? ClusterKind.COMPOSE : null, Optional.empty());
  }

  private static DoctorFinding memory(long total, long available) {
    return new MemoryCheck(total, available).examine(Optional.empty(), false);
  }
}
