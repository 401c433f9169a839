package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.ExampleRuns;
import io.trainyard.contract.error.ErrorCode;
import org.junit.jupiter.api.Test;

/** The options of {@code train}, and their help. */
class TrainOptionsTest extends TrainCommandFixture {
  @Test
  void rejectsInvalidOptionsBeforeItStartsTheCluster() {
    assertThat(cluster.run("train", "gan")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epochs", "0")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--learning-rate", "NaN")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epochs", "many")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--epoch", "1")).isEqualTo(2);
    assertThat(cluster.run("train")).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains("\"gan\" is no model type; there are MLP, CNN")
        .contains("epochs must be a whole number from 1 to 10000, not 0.")
        .contains("learningRate must be a number above 0 and at most 10, not NaN.")
        .contains("epochs must be a whole number from 1 to 10000, not many.")
        .contains("See `trainyard train --help`.");
  }

  @Test
  void sendsTheGivenHyperparameters() {
    withMnist();
    withRun(ExampleRuns.stoppedEarly(RUN));

    assertThat(
            cluster.run(
                "train",
                "cnn",
                "--units",
                "64,32",
                "--optimizer",
                "SGD",
                "--mirror",
                "--weight-decay=0.01",
                "--patience",
                "0",
                "--detach"))
        .as(cluster.err())
        .isZero();
    assertThat(cluster.run("train", "--mirror", "cnn", "--detach")).isZero();
    assertThat(cluster.run("train", "cnn", "--mirror", "false", "--detach")).isZero();

    assertThat(bodies)
        .containsExactly(
            "{\"dataset\":\"mnist\",\"mirror\":true,\"optimizer\":\"sgd\",\"patience\":0,"
                + "\"units\":[64,32],\"weightDecay\":0.01}",
            "{\"dataset\":\"mnist\",\"mirror\":true}",
            "{\"dataset\":\"mnist\",\"mirror\":false}");
  }

  @Test
  void explainsWhichHyperparameterIsNotAllowed() {
    assertThat(cluster.run("train", "cnn", "--dropout", "1")).isEqualTo(2);
    assertThat(cluster.run("train", "cnn", "--dropout", "1", "--dropout", "0.1")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--filters", "8")).isEqualTo(2);
    assertThat(cluster.run("train", "mlp", "--schedule", "wavy")).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains("dropout must be a number from 0 to 0.9, not 1.")
        .contains("'--dropout' should be specified only once")
        .contains("filters does not apply to MLP models.")
        .contains("schedule must be constant, cosine, step or linear, not wavy.");
  }

  @Test
  void helpExplainsTheHyperparametersInGroups() {
    assertThat(cluster.run("train", "--help")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence("Basic:", "Network:", "Learning:", "Augmentation:", "Stopping:")
        .allMatch(line -> line.length() <= 80);
    assertThat(cluster.out().replaceAll("\\s+", " "))
        .contains("--units=N[,N...] Units of each hidden layer, such as 512,256 (default: 512,256")
        .contains("512,256 for mlp; 128 for cnn")
        .contains("The model type: mlp: Fast, for any numeric data. cnn: Learns")
        .contains("Passes over the training data (default: 3 for mlp")
        .contains("--dropout=NUMBER The share of units that are switched off at random")
        .contains("in each iteration (default: 0). Helps against overfitting.");
  }

  @Test
  void summaryNamesTheHyperparametersAndTheEpochOfAnEarlyStop() {
    withMnist();
    withRun(ExampleRuns.stoppedEarly(RUN));
    withEvents(BEGINNING + SUCCESS);

    assertThat(cluster.run("train", "cnn")).isZero();

    assertThat(cluster.lines())
        .containsSubsequence(
            "Also:  dropout 0.2; patience 1",
            "The run stopped early after epoch 2 of 20 and kept the network of epoch 1.");
  }

  @Test
  void namesAnUnknownDataset() {
    cluster.refusing(
        "/api/v1/datasets/nope", ErrorCode.DATASET_NOT_FOUND, "There is no dataset nope.");

    assertThat(cluster.run("train", "mlp", "--dataset", "nope")).isEqualTo(1);

    assertThat(cluster.err()).isEqualTo("There is no dataset nope.\n");
  }
}
