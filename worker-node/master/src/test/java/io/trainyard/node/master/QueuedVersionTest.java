package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.run.RunScenario;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run learns from the version that was meant when it was submitted. */
class QueuedVersionTest {
  private static DatasetView version(String name, int number) {
    VersionChanges changes = new VersionChanges(1, 0, 0, 0, 0, Map.of(), null);
    return new DatasetView(
        "id" + number,
        name,
        "upload",
        false,
        Instant.ofEpochSecond(10L * number),
        List.of(2),
        2,
        List.of(),
        8,
        1,
        1,
        3,
        1,
        1,
        1,
        List.of(),
        DatasetManifest.IMAGE_CLASSIFICATION,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        number == 1 ? null : new VersionInfo(number, "id" + (number - 1), changes, null),
        null,
        null,
        null);
  }

  @ParameterizedTest
  @CsvSource({"15, id1", "25, id2", "5, id2"})
  void aNameMeansTheNewestVersionAtSubmission(long second, String expected) {
    var ready =
        new DatasetReadiness.Answer.Ready("id2", List.of(version("trash", 2), version("trash", 1)));

    assertThat(ready.idAt(Instant.ofEpochSecond(second))).isEqualTo(expected);
  }

  @Test
  void aSubmissionRecordsTheNumberOfALaterVersion() {
    assertThat(noted("trash", 1).dataset()).isEqualTo("trash");
    assertThat(noted("trash", 2).dataset()).isEqualTo("trash@2");
    assertThat(noted("t".repeat(80), 2).dataset()).isEqualTo("id2");
  }

  @Test
  void aCloneOfARunThatHasNotStartedKeepsItsVersion() {
    InMemoryDatasets datasets = new InMemoryDatasets();
    RunScenario scenario = new RunScenario();
    scenario.then(
        new JournalEvent.Submitted("a", noted("trash", 1), "hash", null, null, null, null, null));
    // The second version is stored long after the submission.
    int later = Integer.MAX_VALUE;
    datasets.versions = List.of(version("trash", later), version("trash", 1));

    assertThat(
            new DerivedRuns(datasets, new FakeResources().settings())
                .cloneRun(scenario.run("a"), CloneRequest.SAME)
                .spec()
                .training()
                .dataset())
        .isEqualTo("id1");
  }

  @Test
  void aLookUpFindsTheEarlierVersions() {
    InMemoryDatasets datasets = new InMemoryDatasets();
    datasets.versions = List.of(version("trash", 3), version("trash", 2), version("trash", 1));
    DatasetReadiness lookup =
        new BackgroundDatasetLookup(datasets, Runnable::run, new ManualTimer());

    lookup.lookUp("trash@2");

    assertThat(lookup.lookUp("trash@2"))
        .isEqualTo(new DatasetReadiness.Answer.Ready("id2", List.of()));
    assertThat(lookup.earlierVersions("id2")).containsExactly("id1");
  }

  private static TrainingSpec noted(String name, int number) {
    DatasetSplit split = new DatasetSplit(1, List.of());
    DatasetManifest manifest =
        DatasetManifest.ofPictures(List.of(2), List.of("a", "b"), false, split, split, split);
    TrainingSpec spec =
        TrainingSpec.of(
            ModelType.MLP,
            name,
            new Hyperparameters(1, 1, 0.1, 1, Map.of()),
            null,
            List.of(),
            null);
    return new TrainingData(version(name, number), manifest, () -> false).noteIn(spec);
  }
}
