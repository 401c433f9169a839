package io.trainyard.localcluster.control;

import static io.trainyard.localcluster.storage.Homes.BLOB;
import static io.trainyard.localcluster.storage.Homes.NOW;
import static io.trainyard.localcluster.storage.Homes.filesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.Backup;
import io.trainyard.localcluster.storage.FormerData;
import io.trainyard.localcluster.storage.Homes;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.localcluster.storage.Restore;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InterruptedWorkTest {
  private static final int BACKUP_STEPS = 7;
  private static final int BACKUP_COMMITTED = 5;
  private static final int RESTORE_STEPS = 18;
  private static final int RESTORE_COMMITTED = 9;
  private static final Restart RAN = new Restart("default", 3, Map.of("master-1", 5010), 2);

  @TempDir Path folder;
  private final List<String> notes = new ArrayList<>();

  static IntStream backupSteps() {
    return IntStream.rangeClosed(1, BACKUP_STEPS);
  }

  static IntStream restoreSteps() {
    return IntStream.rangeClosed(1, RESTORE_STEPS);
  }

  @ParameterizedTest
  @MethodSource("backupSteps")
  void aBackupThatIsKilledAfterAnyStepIsWholeOrGone(int done) throws Exception {
    TrainyardHome home = home();
    Map<String, String> before = filesIn(home.folder());
    Path file = Files.writeString(folder.resolve("backup.zip"), "an earlier backup");

    killAfter(done, BACKUP_STEPS, home, backup(home, file));
    // No supervisor runs here, so the test records the one that the backup would have stopped.
    DowntimeFile.read(home).orElse(DowntimeFile.withoutJob(null)).with(RAN).write(home);
    SupervisorOptions restart = settle(home).orElseThrow();

    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("home", "backup.zip");
    if (done < BACKUP_COMMITTED) {
      assertThat(file).hasContent("an earlier backup");
    } else {
      assertThat(new Restore(home, file).check().createdAt()).isEqualTo(NOW);
    }
    assertSays(done, BACKUP_COMMITTED, BACKUP_STEPS);
    assertThat(restart.topology()).isEqualTo(Topology.standard().withWorkers(3));
    assertThat(restart.ports().explicit()).isEqualTo(RAN.ports());
    DowntimeFile.forget(home);
    assertThat(filesIn(home.folder())).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("restoreSteps")
  void aRestoreThatIsKilledAfterAnyStepLeavesTheOldDataOrTheNew(int done) throws Exception {
    TrainyardHome home = home();
    Map<String, String> before = filesIn(home.folder());
    String token = home.token().secret();

    killAfter(done, RESTORE_STEPS, home, restore(home));
    assertThat(settle(home)).isEmpty();

    assertSays(done, RESTORE_COMMITTED, RESTORE_STEPS);
    if (done < RESTORE_COMMITTED) {
      assertThat(new FormerData(home).folders()).isEmpty();
      assertThat(filesIn(home.folder())).isEqualTo(before);
      assertThat(home.token().secret()).isEqualTo(token);
    } else {
      assertRestored(home, before);
      assertThat(home.token().secret()).as("the home was shared").isNotEqualTo(token);
    }
  }

  @ParameterizedTest
  @MethodSource("restoreSteps")
  void workThatIsUnderWayIsLeftAlone(int done) throws Exception {
    TrainyardHome home = home();
    Map<String, String> before = filesIn(home.folder());
    Job job = restore(home);
    try (Downtime downtime = new Downtime(home, () -> {}, notes::add)) {
      List<Job.Step> steps = downtime.steps(job);
      run(steps.subList(0, done));
      Map<String, String> between = filesIn(home.folder());
      FormerData former = new FormerData(home);

      assertThat(settle(home)).isEmpty();
      assertThatThrownBy(() -> former.delete(former.folders())).hasMessageContaining("not ended");

      assertThat(filesIn(home.folder())).isEqualTo(between);
      assertThat(notes).isSubsetOf("A restore is under way.");
      run(steps.subList(done, steps.size()));
    }
    assertRestored(home, before);
  }

  @Test
  void aCancelledBackupLeavesNoFile() throws Exception {
    TrainyardHome home = home();
    Job job =
        new Backup(home)
            .job(
                folder.resolve("backup.zip"),
                NOW,
                (done, total) -> Thread.currentThread().interrupt(),
                notes::add);

    assertThatThrownBy(() -> Homes.run(home, job)).hasMessageEndingWith("Nothing has changed.");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(folder.toFile().list()).containsExactly("home");
    assertThat(home.downtimeFile()).doesNotExist();
  }

  @Test
  void aCommittedRestoreWhoseFilesWereDeletedIsTakenBack() throws Exception {
    TrainyardHome home = home();
    Map<String, String> before = filesIn(home.folder());
    killAfter(RESTORE_COMMITTED, RESTORE_STEPS, home, restore(home));
    FormerData former = new FormerData(home);
    assertThatThrownBy(() -> former.delete(former.folders())).hasMessageContaining("not ended");
    PatientFiles.deleteTree(home.folder().resolve("restoring"));

    assertThat(settle(home)).isEmpty();

    assertThat(notes).singleElement().asString().contains("taken back");
    assertThat(filesIn(home.folder())).isEqualTo(before);
  }

  @Test
  void whatARestoreOfAnEarlierVersionHasLeftIsNotDeleted() throws Exception {
    TrainyardHome home =
        new Homes(folder).with("home", "before-restore-1/" + BLOB, "restoring/" + BLOB);
    FormerData former = new FormerData(home);

    assertThatThrownBy(() -> former.delete(former.folders())).hasMessageContaining("only copy");

    assertThat(former.folders()).hasSize(2);
  }

  @Test
  void keepsWhatAnEarlierVersionHasCreatedInBetween() throws Exception {
    TrainyardHome home = home();
    killAfter(RESTORE_COMMITTED, RESTORE_STEPS, home, restore(home));
    new Homes(folder).with("home", "box-embedded/data/new");

    assertThat(settle(home)).isEmpty();

    assertThat(home.folder().resolve(BLOB)).hasContent("other " + BLOB);
    assertThat(filesIn(home.folder())).containsValue("home box-embedded/data/new");
  }

  @Test
  void theNextDowntimeOwesTheRestartAndMovesNoData() throws Exception {
    TrainyardHome home = new Homes(folder).with("home", "box-default/data/x");
    DowntimeFile.withoutJob(RAN).write(home);
    Job job = restore(home);

    try (Downtime downtime = new Downtime(home, () -> {}, notes::add)) {
      downtime.run(job);

      SupervisorOptions restart = downtime.likeBefore().orElseThrow();
      assertThat(restart.plan().topology()).isEqualTo(Topology.embedded());
      assertThat(restart.plan().source()).isNull();
    }
  }

  private TrainyardHome home() throws IOException {
    return new Homes(folder)
        .with("home", BLOB, "box-default/data/x", "box-default/shared.json", "desktop.json");
  }

  private Job backup(TrainyardHome home, Path file) {
    return new Backup(home).job(file, NOW, (done, total) -> {}, notes::add);
  }

  private Job restore(TrainyardHome home) throws Exception {
    Homes homes = new Homes(folder);
    Path file = homes.backUp(homes.with("other", BLOB, "box-full/data/y", "desktop.json"));
    return new Restore(home, file).job(NOW, (done, total) -> {});
  }

  /** The end of a process releases its lock, and does nothing else. */
  private void killAfter(int done, int of, TrainyardHome home, Job job) throws Exception {
    try (Downtime downtime = new Downtime(home, () -> {}, notes::add)) {
      List<Job.Step> steps = downtime.steps(job);
      assertThat(steps).hasSize(of);
      run(steps.subList(0, done));
    }
  }

  private static void run(List<Job.Step> steps) throws Exception {
    for (Job.Step step : steps) {
      step.run();
    }
  }

  private Optional<SupervisorOptions> settle(TrainyardHome home) throws Exception {
    return new InterruptedWork(home, notes::add).settleIfIdle();
  }

  private void assertSays(int done, int committed, int all) {
    if (done == all) {
      assertThat(notes).isEmpty();
    } else {
      assertThat(notes)
          .singleElement()
          .asString()
          .contains(done < committed ? "has now been taken back" : "has now been finished");
    }
  }

  private void assertRestored(TrainyardHome home, Map<String, String> before) throws IOException {
    FormerData former = new FormerData(home);
    assertThat(former.folders()).hasSize(1);
    assertThat(filesIn(former.folders().get(0))).isEqualTo(before);
    former.delete(former.folders());
    assertThat(filesIn(home.folder())).isEqualTo(filesIn(folder.resolve("other")));
  }
}
