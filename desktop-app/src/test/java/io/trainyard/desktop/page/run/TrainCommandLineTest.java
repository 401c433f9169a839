package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import org.junit.jupiter.api.Test;

class TrainCommandLineTest {
  @Test
  void aPretrainedModelHasNoModelTypeAndLeavesNothingToTheChoice() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json ->
                json.put("model", "MLP").withObject("/hyperparameters").put("encoder", "minilm"));

    assertThat(TrainCommandLine.of(run))
        .startsWith("trainyard train --dataset ")
        .contains("--encoder minilm", "--folds 1", "--answer ");
  }

  @Test
  void statesTheValuesThatTheRecipeWouldReplace() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.put("model", "MLP");
              json.withObject("/hyperparameters").put("recipe", "tabular");
            });

    assertThat(TrainCommandLine.of(run))
        .contains("--recipe tabular", "--warmup-epochs 0", "--keep auto");
  }

  @Test
  void quotesOwnLayersAndLeavesOutTheSizesThatTheyReplace() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json ->
                json.put("model", "CNN")
                    .withObject("/hyperparameters")
                    .put("layers", "conv 8 relu"));

    assertThat(TrainCommandLine.of(run))
        .contains(" --layers \"conv 8, relu\" ", "--optimizer adam", "--mirror false")
        .doesNotContain("--units", "--filters");
  }

  @Test
  void statesTheFormerDefaultsOfMuonAndOfDetectors() {
    RunView muon =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> json.withObject("/hyperparameters").put("optimizer", "muon"));
    RunView detector =
        SampleRuns.run(
            "b", RunState.SUCCEEDED, json -> json.put("model", "MLP").put("predict", "BOXES"));

    assertThat(TrainCommandLine.of(muon))
        .contains("--adamw-factor 1")
        .doesNotContain("--resolution");
    assertThat(TrainCommandLine.of(detector))
        .contains("--resolution 0")
        .doesNotContain("--adamw-factor");
  }

  @Test
  void containsTheOptionsThatDifferFromTheDefaults() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.put("model", "MLP").put("dataset", "flowers").remove("datasetId");
              json.putObject("hyperparameters")
                  .put("epochs", 5)
                  .put("batchSize", 64)
                  .put("learningRate", 1e-5)
                  .put("seed", 7)
                  .put("optimizer", "sgd")
                  .put("mirror", true)
                  .putArray("units")
                  .add(64)
                  .add(32);
            });

    assertThat(TrainCommandLine.of(run))
        .isEqualTo(
            "trainyard train mlp --dataset flowers --epochs 5 --batch-size 64"
                + " --learning-rate 0.00001 --seed 7 --units 64,32 --optimizer sgd --weight-decay 0"
                + " --schedule constant --warmup-epochs 0 --mirror true");
  }
}
