package io.trainyard.node.transfer;

import static io.trainyard.node.transfer.TwoClusters.RUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that this version reads the data of every released version correctly. {@code
 * -Drecorded.write=VERSION} records the data of this version.
 */
class RecordedDataTest {
  @TempDir Path folder;

  static List<RecordedRelease> recordings() throws IOException {
    return RecordedRelease.all();
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write() throws IOException {
    TwoClusters clusters = new TwoClusters();
    clusters.addSucceededRun(RUN, null);
    clusters.addFailedRun(TwoClusters.CHILD);
    Path export = clusters.export(folder.resolve("export.zip"), RUN, TwoClusters.CHILD);

    RecordedRelease.of(System.getProperty("recorded.write"))
        .write(AllEventsJournal.events(), export);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void replaysARecordedJournalToTheRecordedState(RecordedRelease recordedRelease)
      throws IOException {
    assertThat(RecordedRelease.RecordedState.of(recordedRelease.replay()))
        .usingRecursiveComparison()
        // They follow from the rest; 0.1.0 did not have them yet.
        .ignoringFields("runs.codedReason", "runs.work.workers")
        .isEqualTo(recordedRelease.recordedState());
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void importsARecordedExportWithAUsableModelAndCheckpoint(RecordedRelease recordedRelease)
      throws IOException {
    Path export = folder.resolve("export.zip");
    recordedRelease.unpackExport(export);
    TwoClusters clusters = new TwoClusters();

    ImportAnswer answer = clusters.importFile(export);

    assertThat(answer.runs()).hasSize(2).allMatch(run -> run.status().equals("imported"));
    assertThat(answer.datasets()).hasSize(1);
    Run failed = clusters.here.scenario.run(TwoClusters.CHILD);
    assertThat(clusters.storeHere.blobs)
        .containsKey(failed.resumeCheckpoint().orElseThrow().blobId());
    String id = ModelResolver.modelId(clusters.here.scenario.run(RUN));
    Path model = folder.resolve("model.zip");
    Files.write(model, Objects.requireNonNull(clusters.storeHere.blobs.get(id)));
    assertThat(ModelFile.readForPrediction(model).provenance().iterations()).isEqualTo(10);
  }

  /** The next version could misread a kind of event that no recording contains. */
  @Test
  void theRecordingContainsEachKindOfEvent() {
    RunScenario scenario = new RunScenario();
    for (JournalEvent event : AllEventsJournal.events()) {
      scenario.then(event);
      assertThat(scenario.decision().counted()).as("%s: %s", event, scenario.decision()).isTrue();
    }
    assertThat(AllEventsJournal.events())
        .extracting(event -> event.getClass().getSimpleName())
        .containsAll(JournalEvent.typeNames());
  }

  @Test
  void eachRecordingIsSmall() throws IOException {
    for (RecordedRelease recordedRelease : RecordedRelease.all()) {
      try (var files = Files.list(recordedRelease.folder())) {
        long bytes = files.mapToLong(file -> file.toFile().length()).sum();
        assertThat(bytes).as(Json.text(recordedRelease.toString())).isLessThan(300_000);
      }
    }
  }
}
