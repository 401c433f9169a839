package io.trainyard.node.transfer;

import static io.trainyard.node.transfer.TwoClusters.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.table.StoredMedia;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptTransferTest {
  @TempDir Path folder;
  private final TwoClusters clusters = new TwoClusters();

  @Test
  void anImportedScriptHasItsSettingsPointsAndFiles() throws IOException {
    String file = clusters.storeThere.put(new byte[] {1, 2, 3});
    ScriptPoint point = new ScriptPoint(0, 5, Map.of("loss", Double.NaN));
    ScriptData large = new ScriptData(Collections.nCopies(8_000, point), null, "loss", null);
    clusters.storeThere.metrics.add(
        new Metric.Iteration(
            RUN,
            1,
            1,
            "laptop",
            1,
            1,
            0,
            0,
            0,
            0,
            Instant.EPOCH,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            large));

    clusters.importFile(export(RunScenario.file(RUN, "out/w.pt", file, 3), settings("lr")));

    assertThat(clusters.here.scenario.run(RUN).script())
        .isEqualTo(clusters.there.scenario.run(RUN).script());
    assertThat(clusters.storeHere.metrics).isEqualTo(clusters.storeThere.metrics);
    assertThat(clusters.storeHere.blobs).containsOnlyKeys(file);
  }

  @Test
  void anImportedScriptHasItsMedia() throws IOException {
    StoredMedia text = new StoredMedia(1, 0, new ScriptMedia.Text("sample", 3, 5, "To be"));
    clusters.storeThere.media.append(RUN, List.of(text));

    clusters.importFile(export());

    assertThat(clusters.storeHere.media.all()).containsExactly(text);
  }

  @Test
  void refusesAPictureThatIsNone() throws IOException {
    ScriptMedia picture = new ScriptMedia.Picture("sample", 3, 5, new byte[9], null);
    clusters.storeThere.media.append(RUN, List.of(new StoredMedia(1, 0, picture)));

    assertRefused(export(), "beyond the limits");
  }

  @Test
  void aQueuedScriptArrivesEndedAndWithoutItsFolder() throws IOException {
    RunScenario there = clusters.there.scenario;
    Owner owner = there.worker("worker-1");
    there
        .then(
            RunScenario.script(
                RUN,
                new ScriptJob("1".repeat(64), null, 1, null, null, Map.of("KEY", "private"), null)))
        .opened(RUN, 1)
        .claimed(RUN, owner)
        .then(RunScenario.end(RUN, RunState.FAILED, 3));

    Path export = clusters.export(folder.resolve("queued.zip"), RUN);
    clusters.importFile(export);

    try (FileSystem zip = FileSystems.newFileSystem(export)) {
      assertThat(Files.readString(zip.getPath("runs", RUN, "run.json")))
          .contains("KEY")
          .doesNotContain("private");
    }
    assertThat(clusters.here.scenario.run(RUN).state()).isEqualTo(RunState.FAILED);
    assertThat(clusters.here.scenario.run(RUN).job()).isEmpty();
    assertThat(clusters.storeHere.blobs).isEmpty();
  }

  @Test
  void anExportHasTheCurrentFormat() throws IOException {
    try (ExportReader export = ExportReader.open(export())) {
      assertThat(export.index().format()).isEqualTo(ExportIndex.FORMAT);
    }
  }

  @Test
  void refusesAFileThatUnderstatesItsSize() throws IOException {
    assertRefused(
        export(RunScenario.file(RUN, "w.pt", clusters.storeThere.put(new byte[9]), 1)),
        "wrong size");
  }

  @Test
  void refusesAFileWithAnotherContent() throws IOException {
    clusters.storeThere.blobs.put("0".repeat(64), new byte[1]);

    assertRefused(export(RunScenario.file(RUN, "w.pt", "0".repeat(64), 1)), "not its hash");
  }

  @Test
  void refusesANameThatWouldControlATerminal() throws IOException {
    assertRefused(export(settings("\u001b[2J")), "invalid or too many settings");
  }

  private static ScriptEvent settings(String name) {
    return new ScriptEvent.ScriptUpdated(RUN, Map.of(name, "0.1"), null, null, null);
  }

  private Path export(ScriptEvent... events) throws IOException {
    RunScenario there =
        clusters.there.scenario.tracked(RUN).then(RunScenario.end(RUN, RunState.SUCCEEDED, 0));
    List.of(events).forEach(there::then);
    return clusters.export(folder.resolve("script.zip"), RUN);
  }

  private void assertRefused(Path file, String why) {
    assertThatThrownBy(() -> clusters.importFile(file)).hasMessageContaining(why);
    assertThat(clusters.storeHere.isEmpty()).isTrue();
    assertThat(clusters.here.appended).isEmpty();
  }
}
