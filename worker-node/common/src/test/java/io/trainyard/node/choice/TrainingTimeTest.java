package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.run.RunScenario;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TrainingTimeTest {
  private static ExpectedTimes of(TrainingData data) {
    return Objects.requireNonNull(new RunSettings(new FakeResources()).defaults(data).expected());
  }

  @Test
  void anEarlierRunGivesTheSpeedOfItsNetworkOnly() {
    TrainingData drawings = ExampleData.drawings(70_000);
    Hyperparameters usual = Hyperparameters.defaultsOf(ModelType.MLP);
    Hyperparameters other = usual.with(HyperparameterCatalog.UNITS, List.of(16));
    TrainingTime fresh = TrainingTime.on(drawings, new FakeResources());

    TrainingTime informed = TrainingTime.on(drawings, after(usual));

    // The earlier run has learned 1,000 items in a second.
    assertThat(informed.seconds(ModelType.MLP, usual.withEpochs(1_000)))
        .isEqualTo(10 + drawings.view().trainingItems());
    assertThat(informed.seconds(ModelType.MLP, other))
        .isEqualTo(fresh.seconds(ModelType.MLP, other));
  }

  @Test
  void storedEmbeddingsTakeNoTime() {
    TrainingData photos = ExampleData.pictures(2000, 224, 3);
    Hyperparameters dino = photos.defaults(Encoder.DINOV2_SMALL).withEpochs(1);

    assertThat(TrainingTime.on(photos, after(dino)).seconds(ModelType.MLP, dino)).isLessThan(20);
    assertThat(
            TrainingTime.on(photos, after(photos.defaults(Encoder.RESNET18)))
                .seconds(ModelType.MLP, dino))
        .isGreaterThan(120);
  }

  @Test
  void aRunThatHadHelpDoesNotGiveTheSpeedOfOneComputer() {
    TrainingData drawings = ExampleData.drawings(70_000);
    Hyperparameters usual = Hyperparameters.defaultsOf(ModelType.MLP);
    FakeResources helped =
        after(
            usual,
            new ComputerWork("desk", 0.5, null, null, null, null),
            new ComputerWork("laptop", 0.5, 9.0, null, null, null));

    assertThat(TrainingTime.on(drawings, helped).seconds(ModelType.MLP, usual))
        .isEqualTo(TrainingTime.on(drawings, new FakeResources()).seconds(ModelType.MLP, usual));
  }

  private static FakeResources after(Hyperparameters settings, ComputerWork... computers) {
    RunScenario scenario = new RunScenario();
    var owner = scenario.worker("worker-1");
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "own", settings, null, List.of());
    scenario
        .then(Submitted.of("a", spec, "hash"))
        .opened("a", 1)
        .claimed("a", owner)
        .then(new Succeeded("a", 1, owner, RunScenario.result().withComputers(List.of(computers))));
    FakeResources cluster = new FakeResources();
    cluster.succeeded.add(scenario.run("a"));
    return cluster;
  }

  @Test
  void aCnnOnAsManyDrawingsAsMnistHasTakesAboutHalfAMinute() {
    assertThat(of(ExampleData.drawings(70_000)).recommendedSeconds()).isBetween(15L, 60L);
  }

  @Test
  void encodingManyPhotosTakesMinutes() {
    assertThat(of(ExampleData.pictures(150, 224, 3)).recommendedSeconds()).isLessThan(60);
    assertThat(of(ExampleData.pictures(2000, 224, 3)).recommendedSeconds()).isGreaterThan(120);
  }

  @Test
  void threadsShortenTheTimeAndFurtherWorkersOnThemDoNot() {
    TrainingData photos = ExampleData.pictures(2000, 224, 3);
    FakeResources cluster = new FakeResources();
    cluster.workers = 4;
    assertThat(cluster.settings().defaults(photos).expected()).isEqualTo(of(photos));

    cluster.threads = new ClusterThreads(16, 16);
    ExpectedTimes many = Objects.requireNonNull(cluster.settings().defaults(photos).expected());
    assertThat(many.recommendedSeconds()).isLessThan(of(photos).recommendedSeconds() / 4);
  }

  @Test
  void aModelTypeThatCannotLearnTheDatasetHasNoTime() {
    assertThat(of(ExampleData.table(500)).fromScratchSeconds()).containsOnlyKeys(ModelType.MLP);
  }
}
