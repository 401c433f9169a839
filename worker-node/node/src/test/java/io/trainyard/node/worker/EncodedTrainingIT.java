package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.training.EngineTrainingBackend;
import io.trainyard.node.worker.training.RecordingSessionListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run on a table with texts and without an encoder, which needs no weights. */
@Tag("long")
class EncodedTrainingIT {
  private static final int ROWS = 1_500;
  private static final List<String> WORDS =
      List.of(
          "the parcel came on a day when we were all at home and it was just as they said"
              .split(" "));

  @TempDir static Path folder;

  @Test
  void aRunThatIsPausedWhileItEncodesAndWhileItLearnsEndsWithTheSameModel() throws Exception {
    RealWorker.run(folder, (resources, datasets) -> pauses(resources, storeReviews(datasets)));
  }

  private static void pauses(EngineTrainingBackend.TrainingResources resources, String dataset)
      throws Exception {
    AtomicLong encodedFirst = new AtomicLong();
    RecordingSessionListener first =
        RecordingSessionListener.train(
            attempt(1, dataset, List.of()),
            resources,
            session -> {
              encodedFirst.set(encoded(session));
              if (encodedFirst.get() > 0) {
                session.saveAndStop();
              }
            });
    List<Long> encodedSecond = new ArrayList<>();
    RecordingSessionListener second =
        RecordingSessionListener.train(
            attempt(2, dataset, List.of()),
            resources,
            session -> {
              encodedSecond.add(encoded(session));
              if (session.progress().iteration() > 0) {
                session.saveAndStop();
              }
            });
    Checkpoint paused = second.saved.get(second.saved.size() - 1);
    RecordingSessionListener third =
        RecordingSessionListener.train(
            attempt(3, dataset, List.of(paused)),
            resources,
            session -> assertThat(session.progress().encoding()).isNull());
    RecordingSessionListener undisturbed =
        RecordingSessionListener.train(attempt(1, dataset, List.of()), resources, session -> {});

    assertThat(first.outcome.get()).isEqualTo(new SessionOutcome.Stopped(0));
    assertThat(encodedFirst.get()).isBetween(1L, ROWS - 1L);
    assertThat(encodedSecond).startsWith(encodedFirst.get());
    assertThat(third.resumedFrom).isPositive();
    assertThat(third.model()).isEqualTo(undisturbed.model());
    assertThat(((SessionOutcome.Finished) third.outcome.get()).result().testScore().value())
        .isGreaterThan(0.9);
  }

  private static long encoded(TrainingSession session) {
    EncodingProgress progress = session.progress().encoding();
    return progress == null ? 0 : progress.items();
  }

  private static AttemptSpec attempt(int number, String dataset, List<Checkpoint> checkpoints) {
    TrainingSpec spec =
        TrainingSpec.of(
            ModelType.MLP, "reviews", Hyperparameters.of(2, 32, 0.001, 5), null, List.of(), 1);
    return new AttemptSpec(
        "a",
        number,
        spec,
        dataset,
        checkpoints,
        null,
        List.of(),
        null,
        null,
        null,
        FailedSettings.NONE);
  }

  /** Sentences of random words, in which one word tells the class. */
  private static String storeReviews(DatasetsService datasets) throws IOException {
    Random random = new Random(1);
    StringBuilder rows = new StringBuilder("review,class\n");
    for (int row = 0; row < ROWS; row++) {
      random.ints(8, 0, WORDS.size()).forEach(word -> rows.append(WORDS.get(word)).append(' '));
      rows.append(row % 2 == 0 ? "wonderful,good\n" : "dreadful,bad\n");
    }
    Path file = Files.writeString(folder.resolve("reviews.csv"), rows);
    DatasetUpload upload =
        new DatasetUpload(
            "reviews",
            new DatasetUpload.Content.Csv(new UploadedFile(file, "reviews.csv"), null),
            UploadOptions.NONE,
            false,
            null);
    return datasets.add(upload).id();
  }
}
