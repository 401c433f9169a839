package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Finding;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.RealWorker;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small table of tickets, trained with the rate that tutorials give for transformers. */
class LowLearningRateTest {
  private static final List<String> TICKETS =
      List.of(
          "The parcel has not arrived yet,delivery",
          "My order went to the wrong address,delivery",
          "My password is not accepted,account",
          "Please change my email address,account",
          "I was charged twice for my order,billing",
          "The invoice shows the wrong amount,billing");

  @TempDir Path folder;

  @Test
  void theFirstFindingNamesTheRateAndOffersACloneWithTheDefault() throws Exception {
    RealWorker.run(
        folder,
        (resources, datasets) -> {
          String dataset = storeTickets(datasets);
          Hyperparameters settings =
              new Hyperparameters(10, 16, 2e-5, 1, Map.of("units", List.of(32)));
          TrainingSpec spec =
              TrainingSpec.of(ModelType.MLP, "tickets", settings, null, List.of(), 1);
          AttemptSpec attempt =
              new AttemptSpec(
                  "a",
                  1,
                  spec,
                  dataset,
                  List.of(),
                  null,
                  List.of(),
                  null,
                  null,
                  null,
                  FailedSettings.NONE);

          SessionOutcome outcome =
              RecordingSessionListener.train(attempt, resources, session -> {}).outcome.get();

          List<Finding> findings = ((SessionOutcome.Finished) outcome).result().findings();
          assertThat(findings.get(0).text())
              .contains("0.00002 is too low", "hardly learned its training items", "rate of 0.01.");
          assertThat(findings.get(0).remedy().command("a"))
              .contains("trainyard clone a --set learningRate=0.01");
          assertThat(findings)
              .extracting(Finding::code)
              .isSubsetOf("LEARNING_RATE_TOO_LOW", "WORSE_THAN_GUESSING");
        });
  }

  private String storeTickets(DatasetsService datasets) throws IOException {
    StringBuilder rows = new StringBuilder("message,team\n");
    for (int row = 0; row < 48; row++) {
      rows.append("Ticket %d: %s\n".formatted(row, TICKETS.get(row % TICKETS.size())));
    }
    UploadedFile file =
        new UploadedFile(Files.writeString(folder.resolve("tickets.csv"), rows), "tickets.csv");
    return datasets
        .add(
            new DatasetUpload(
                "tickets",
                new DatasetUpload.Content.Csv(file, null),
                UploadOptions.NONE,
                false,
                null))
        .id();
  }
}
