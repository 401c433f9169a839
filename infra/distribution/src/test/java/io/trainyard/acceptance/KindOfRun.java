package io.trainyard.acceptance;

import static io.trainyard.acceptance.TinyDataset.PICTURES;
import static io.trainyard.acceptance.TinyDataset.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.encoder.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A run that the current version creates and that released clients must read.
 *
 * @param seen what the released client must report about the run: values by their JSON pointer in
 *     the output of {@code ReadCluster}
 */
record KindOfRun(String name, TinyDataset dataset, Creation creation, Map<String, String> seen) {
  static final String SEARCH = "tiny-search";

  static final String WITH_ENCODER = "pretrained encoder";

  /** The kinds that need weights, by name. */
  static final Map<String, Encoder> WEIGHTS =
      Map.of(
          WITH_ENCODER,
          Encoder.RESNET18,
          "sounds",
          Encoder.WHISPER_TINY,
          "boxes",
          Encoder.DINOV2_SMALL);

  /** {@link ReleasedClientIT} tests each entry. */
  static final List<KindOfRun> ALL =
      List.of(
          new KindOfRun("MLP on a table", TABLE, train("mlp --epochs 3"), succeeded("MLP", 3)),
          new KindOfRun(
              "CNN on pictures",
              PICTURES,
              train("cnn --epochs 8 --batch-size 8"),
              succeeded("CNN", 8)),
          new KindOfRun(
              "LSTM with own layers and newer options",
              PICTURES,
              train(
                  "lstm --epochs 2 --layers lstm=8 --optimizer muon --schedule linear --label-smoothing 0.1 --clip-norm 1"),
              succeeded("LSTM", 2)),
          new KindOfRun("chosen by the master", TABLE, train("--epochs 2"), succeeded("MLP", 2)),
          new KindOfRun(
              "number as the label",
              TinyDataset.PRICES,
              train("mlp --epochs 3"),
              succeeded("MLP", 3)),
          new KindOfRun(
              "number as the label of pictures",
              TinyDataset.LENGTHS,
              train("cnn --epochs 2 --filters 4 --units 8"),
              succeeded("CNN", 2)),
          new KindOfRun(
              "tags as the label", TinyDataset.TAGS, train("--epochs 3"), succeeded("MLP", 3)),
          new KindOfRun(
              "hashed texts",
              TinyDataset.TEXTS,
              train("mlp --epochs 2 --folds 2 --units 8"),
              succeeded("MLP", 2)),
          new KindOfRun(
              WITH_ENCODER, PICTURES, train("--encoder resnet18 --epochs 2"), succeeded("MLP", 2)),
          new KindOfRun(
              "recordings", TinyDataset.RECORDINGS, train("--epochs 2"), succeeded("MLP", 2)),
          new KindOfRun(
              "forecast", TinyDataset.SALES, train("mlp --epochs 2"), succeeded("MLP", 2)),
          new KindOfRun("sounds", TinyDataset.CLIPS, train("--epochs 2"), succeeded("MLP", 2)),
          new KindOfRun("boxes", TinyDataset.BOXES, train("--epochs 2"), succeeded("MLP", 2)),
          new KindOfRun(
              "failed",
              TABLE,
              train("mlp --optimizer sgd --learning-rate 10 --weight-decay 1 --batch-size 2"),
              Map.of("/view/state", "FAILED", "/view/error/code", "DIVERGED")),
          new KindOfRun(
              "cancelled",
              TABLE,
              KindOfRun::cancelAfterAnEpoch,
              Map.of("/view/state", "CANCELLED", "/epochs/0/epoch", "1")),
          new KindOfRun(
              "trial that ASHA stopped",
              TABLE,
              KindOfRun::searchForAStoppedTrial,
              Map.of("/view/codedReason/code", "WORSE_TRIAL", "/epochs/0/epochs", "27")));

  interface Creation {
    /** Returns the id of the run when it has ended. */
    String create(TestCluster cluster, String dataset);
  }

  static KindOfRun named(String name) {
    return ALL.stream().filter(kind -> kind.name.equals(name)).findFirst().orElseThrow();
  }

  @Override
  public String toString() {
    return name;
  }

  private static Map<String, String> succeeded(String model, int epochs) {
    return Map.of(
        "/view/state",
        "SUCCEEDED",
        "/view/model",
        model,
        "/view/result/epochs",
        String.valueOf(epochs),
        "/epochs/" + (epochs - 1) + "/epoch",
        String.valueOf(epochs));
  }

  private static Creation train(String options) {
    return (cluster, dataset) ->
        command(cluster, "train " + options, dataset).lastJson().required("runId").asText();
  }

  private static String cancelAfterAnEpoch(TestCluster cluster, String dataset) {
    Map<String, Object> endless = Map.of("dataset", dataset, "epochs", 1000, "batchSize", 4);
    String run =
        TestCluster.json(cluster.post("/send_task/mlp", endless)).required("runId").asText();
    String path = "/api/v1/runs/" + run;
    await().until(() -> cluster.get(path + "/metrics").body().contains("\"trainLoss\""));
    cluster.cancel(run);
    await().until(() -> cluster.getJson(path).has("endedAt"));
    return run;
  }

  /** Small batches make a trial last long enough for the master to stop it. */
  private static String searchForAStoppedTrial(TestCluster cluster, String dataset) {
    String options =
        " --set learning-rate=0.000001..0.01 --runs 6 --epochs 27 --batch-size 2 --folds 1";
    ShellCommand.Result search = command(cluster, "search mlp --name " + SEARCH + options, dataset);
    assertThat(search.exitCode()).as(search.err()).isZero();
    JsonNode trials = cluster.getJson("/api/v1/searches/" + SEARCH).path("trials");
    return trials
        .valueStream()
        .filter(trial -> trial.path("reason").asText().contains("stopped by its search"))
        .map(trial -> trial.required("runId").asText())
        .findFirst()
        .orElseThrow(() -> new AssertionError("ASHA has stopped no trial: " + trials));
  }

  private static ShellCommand.Result command(TestCluster cluster, String words, String dataset) {
    List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
    arguments.addAll(List.of("--dataset", dataset, "--json"));
    ShellCommand.Result result = cluster.trainyard(arguments.toArray(String[]::new));
    assertThat(result.out()).as("output of %s: %s", words, result.err()).isNotBlank();
    return result;
  }
}
