package io.trainyard.cli.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.cli.ExampleSearches;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchView;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchCommandTest {
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> bodies = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void followsASearchAndShowsItsBestTrials() {
    accepting(ExampleSearches.paused(), ExampleSearches.finished());

    assertThat(
            cluster.run(
                "search",
                "cnn",
                "--set",
                "learning-rate=0.0001..0.01",
                "--set",
                "dropout=0,0.2,0.5",
                "--runs",
                "3",
                "--method",
                "random",
                "--weight-decay",
                "0.001",
                "--name",
                "flowers"))
        .as(cluster.err())
        .isZero();

    assertThat(bodies)
        .containsExactly(
            "{\"model\":\"cnn\",\"space\":{\"learning-rate\":\"0.0001..0.01\","
                + "\"dropout\":\"0,0.2,0.5\"},\"runs\":3,\"method\":\"RANDOM\","
                + "\"run\":{\"dataset\":\"mnist\",\"name\":\"flowers\",\"weightDecay\":0.001}}");
    assertThat(cluster.lines())
        .containsSubsequence(
            "Search 5d1c9a72e8f04b36: CNN on flowers, asha, 3 trials of up to 9 epochs",
            "Varies learning rate 0.0001..0.01; dropout 0,0.2,0.5",
            "PAUSED: is paused until somebody resumes it; to continue: `trainyard search resume"
                + " 5d1c9a72e8f04b36`",
            "Trial 1 is the best so far: validation 84.10 % after epoch 4, with learning rate 0.00318;"
                + " dropout 0.5",
            "FINISHED: all 3 trials have ended",
            "Trial 2 is the best so far: validation 91.40 % after epoch 9, with learning rate 0.00142;"
                + " dropout 0.2",
            "TRIAL  RUN         STATE      EPOCHS  VAL. ACCURACY  LEARNING RATE  DROPOUT",
            "    2  b0f2a7c4d9  SUCCEEDED       9        91.40 %        0.00142      0.2",
            "    1  91c7e05a3b  SUCCEEDED       9        88.70 %        0.00318      0.5",
            "    3  e47d10b85f  CANCELLED       1        61.20 %         0.0086        0",
            "The best model has the label best-flowers.",
            "To repeat trial 2, the best one:",
            "  " + ExampleSearches.finished().command());
  }

  @Test
  void leavesTheModelTypeToTheClusterIfADatasetIsGiven() {
    accepting(ExampleSearches.paused());

    assertThat(cluster.run("search", "--dataset", "mnist", "--set", "filters=8/16", "--detach"))
        .as(cluster.err())
        .isZero();

    assertThat(bodies).singleElement().asString().startsWith("{\"model\":\"auto\",");
  }

  @Test
  void printsOneJsonObjectPerChangeOfATrial() throws Exception {
    accepting(ExampleSearches.paused(), ExampleSearches.paused(), ExampleSearches.finished());

    assertThat(cluster.run("search", "cnn", "--set", "dropout=0,0.2", "--json")).isZero();

    assertThat(cluster.lines())
        .extracting(line -> Json.tree(line.getBytes(UTF_8)).path("event").asText())
        .containsExactly(
            "step", "dataset", "submitted", "trial", "trial", "trial", "trial", "finished");
    assertThat(cluster.lines()).last().asString().contains("\"label\":\"best-flowers\"");
    assertThat(cluster.err()).contains("Starting the default local cluster");
  }

  @Test
  void warnsAboutLearningRatesWithWhichTrainingDiverges() {
    accepting(ExampleSearches.submitted());

    assertThat(cluster.run("search", "cnn", "--set", "learning-rate=0.1,1", "--detach")).isZero();
    assertThat(cluster.err()).doesNotContain("diverges");

    assertThat(cluster.run("search", "cnn", "--set", "learning-rate=0.1..2", "--detach")).isZero();
    assertThat(cluster.err())
        .containsOnlyOnce("training usually diverges with a learning rate above 1");
  }

  @Test
  void failsIfTheSearchEndsWithoutABestTrial() {
    accepting(ExampleSearches.cancelled());

    assertThat(cluster.run("search", "cnn", "--set", "dropout=0,0.2")).isEqualTo(1);

    assertThat(cluster.out()).contains("CANCELLED: was cancelled").doesNotContain("label");
  }

  @Test
  void explainsHowToControlADetachedSearch() {
    accepting(ExampleSearches.submitted());

    assertThat(cluster.run("search", "cnn", "--set", "dropout=0,0.2", "--detach")).isZero();

    assertThat(cluster.lines())
        .endsWith(
            "To see its trials: trainyard search show 5d1c9a72e8f04b36",
            "To cancel it: trainyard search cancel 5d1c9a72e8f04b36");
  }

  @Test
  void rejectsAnInvalidSearchBeforeItStartsTheCluster() {
    assertThat(search("learning-rate=0.01..0.0001")).isEqualTo(2);
    assertThat(search("colour=red,blue")).isEqualTo(2);
    assertThat(search("dropout=0,2")).isEqualTo(2);
    assertThat(search("dropout=0,0.2", "--set", "dropout=0.3,0.4")).isEqualTo(2);
    assertThat(search("dropout=0,0.2", "--runs", "3")).isEqualTo(2);
    assertThat(search("dropout=0,0.2", "--optimizer", "none")).isEqualTo(2);
    assertThat(search("dropout")).isEqualTo(2);
    assertThat(cluster.run("search", "cnn")).isEqualTo(2);
    assertThat(cluster.run("search")).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains("learningRate must have a range from a lower to a higher number")
        .contains("There is no hyperparameter \"colour\"")
        .contains("dropout must be a number from 0 to 0.9, not 2.")
        .contains("dropout is given twice.")
        .contains("The space has 2 combinations, not 3.")
        .contains("optimizer must be adam, adamw, sgd or muon, not none.")
        .contains("--set must be KEY=VALUES, not \"dropout\".")
        .contains("A search needs at least one hyperparameter to vary")
        .contains("Give the model type: mlp, cnn");
  }

  @Test
  void listsShowsAndControlsSearches() {
    cluster.on("/api/v1/searches", new SearchList(List.of(ExampleSearches.finished())));
    String path = "/api/v1/searches/" + ExampleSearches.ID;
    cluster.on(path, ExampleSearches.finished());
    cluster.on(path + "/pause", ExampleSearches.paused());
    cluster.refusing(path + "/cancel", ErrorCode.ILLEGAL_TRANSITION, "The search has ended.");

    assertThat(cluster.run("search", "list")).isZero();
    assertThat(cluster.run("search", "show", "last")).isZero();
    assertThat(cluster.run("search", "pause", "last")).isZero();
    assertThat(cluster.run("search", "cancel", "last")).isEqualTo(1);

    assertThat(cluster.lines())
        .contains(
            "SEARCH      NAME     MODEL  DATASET  STATE     TRIALS  BEST VALIDATION  AGE",
            "5d1c9a72e8  flowers  CNN    flowers  FINISHED     3/3          91.40 %  44 min",
            "plan       asha, 3 trials of up to 9 epochs",
            "trials     3 of 3 have ended, 19 epochs in total",
            "    2  b0f2a7c4d9  SUCCEEDED       9        91.40 %        0.00142      0.2",
            "Search 5d1c9a72e8f04b36 is PAUSED: is paused until somebody resumes it");
    assertThat(cluster.err()).isEqualTo("The search has ended.\n");
  }

  @Test
  void removesASearch() {
    String path = "/api/v1/searches/" + ExampleSearches.ID;
    cluster.on(
        path,
        exchange -> {
          bodies.add(exchange.getRequestMethod());
          CommandTestCluster.json(exchange, 200, ExampleSearches.finished());
        });

    assertThat(cluster.run("search", "rm", ExampleSearches.ID)).isZero();

    assertThat(bodies).containsExactly("GET", "DELETE");
    assertThat(cluster.out()).isEqualTo("Search " + ExampleSearches.ID + " was removed.\n");
  }

  @Test
  void saysThatThereAreNoSearches() {
    cluster.on("/api/v1/searches", new SearchList(List.of()));

    assertThat(cluster.run("search", "list")).isZero();
    assertThat(cluster.run("search", "show", "last")).isEqualTo(1);

    assertThat(cluster.out()).contains("There are no searches yet.");
    assertThat(cluster.err()).contains("There are no searches yet.");
  }

  private int search(String space, String... more) {
    String[] words = new String[more.length + 4];
    System.arraycopy(new String[] {"search", "cnn", "--set", space}, 0, words, 0, 4);
    System.arraycopy(more, 0, words, 4, more.length);
    return cluster.run(words);
  }

  /** Accepts a search and then answers with these states, one after the other. */
  private void accepting(SearchView... states) {
    ConcurrentLinkedQueue<SearchView> next = new ConcurrentLinkedQueue<>(List.of(states));
    cluster.on("/api/v1/datasets", new DatasetList(List.of(), List.of(), null));
    cluster.on("/api/v1/datasets/mnist", MNIST);
    cluster.on(
        "/api/v1/searches",
        exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          CommandTestCluster.json(exchange, 202, ExampleSearches.submitted());
        });
    cluster.on(
        "/api/v1/searches/" + ExampleSearches.ID,
        exchange -> CommandTestCluster.json(exchange, 200, next.remove()));
  }

  private static final StoreAnswer MNIST =
      new StoreAnswer(
          "stored",
          "d".repeat(64),
          "mnist",
          "mirror",
          false,
          70_000,
          12,
          54_880_000,
          11_060_000,
          1,
          4.2,
          null,
          null);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --set lr=1,2 -- python a.py {lr} | either --maximize or --minimize
          --set lr=1,2 --maximize f1 python a.py | after --
          cnn --set lr=1,2 --maximize f1 -- python a.py {lr} | either a model type
          --set lr=1,2 --maximize f1 --dataset iris -- python a.py {lr} | only --epochs and --seed
          --set lr=1,2 --maximize f1 -- python a.py @list | does not use
          --set lr=0..1 --maximize f1 -- python a.py {lr} | 0.0..1.0
          cnn --set dropout=0,0.2 --gpus 1 | need the command of a script
          """)
  void refusesAWrongSearchOverAScriptBeforeItSendsAnything(String words, String message) {
    assertThat(cluster.run(("search " + words).split(" "))).isEqualTo(2);

    assertThat(cluster.err()).containsIgnoringWhitespaces(message);
  }
}
