package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.ModelType;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TrainingTimeTest {
  private static ExpectedTimes of(TrainingData data) {
    return Objects.requireNonNull(new RunSettings(new FakeResources()).defaults(data).expected());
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

    cluster.threads = new ClusterThreads(16, 16, 16);
    ExpectedTimes many = Objects.requireNonNull(cluster.settings().defaults(photos).expected());
    assertThat(many.recommendedSeconds()).isLessThan(of(photos).recommendedSeconds() / 4);
  }

  @Test
  void aModelTypeThatCannotLearnTheDatasetHasNoTime() {
    assertThat(of(ExampleData.table(500)).fromScratchSeconds()).containsOnlyKeys(ModelType.MLP);
  }
}
