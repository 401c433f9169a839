package io.trainyard.contract.internal.facts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.RunFacts.Group;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.run.WorkerSpeed;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunFactsTest {
  private static final Sentences GERMAN = Sentences.forWindow(Locale.GERMAN);
  private static final CodedReason STREAMED = CodedReason.of(ReasonCode.ONE_WORKER_STREAMED);

  private final ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());

  RunFactsTest() throws IOException {}

  @Test
  void namesTheOptimizerButNoOtherDefault() throws IOException {
    ObjectNode settings = run.putObject("hyperparameters");
    settings.put("epochs", 5).put("batchSize", 64).put("learningRate", 0.01).put("seed", 7);

    assertThat(lines(Group.SETTINGS, Sentences.PLAIN))
        .containsExactly(
            "Epochs: 5", "Batch size: 64", "Learning rate: 0.01", "Seed: 7", "Optimizer: adam");
  }

  @Test
  void showsChangedSettingsAndThoseOfANewerCluster() throws IOException {
    run.withObject("/hyperparameters")
        .put("weightDecay", 0.001)
        .put("mirror", true)
        .put("colour", "red");

    assertThat(lines(Group.SETTINGS, GERMAN))
        .contains("Gewichtszerfall: 0,001", "colour: red")
        .anyMatch(line -> line.endsWith(": an"));
  }

  @Test
  void theScoreOfACheckpointIsAmongTheScoresWhichAReportLeavesOut() throws IOException {
    run.putPOJO(
        "checkpoint", new Checkpoint("c".repeat(64), 2_700_000, 1, 430, 0.9779, null, null));

    assertThat(lines(Group.SCORES, Sentences.PLAIN))
        .anyMatch(line -> line.startsWith("Checkpoint: "));
    assertThat(lines(Group.TRAINING, Sentences.PLAIN)).noneMatch(line -> line.contains("accuracy"));
  }

  @Test
  void aTestScoreOfFewerItemsPointsToTheVerdict() throws IOException {
    ObjectNode estimate = run.withObject("/result/estimate");
    estimate.put("metric", "accuracy").put("value", 0.98).put("low", 0.97).put("high", 0.99);
    estimate.put("baseline", 0.1).put("items", 1_027);
    assertThat(lines(Group.SCORES, Sentences.PLAIN).get(0)).endsWith("1,027 items, loss 0.0374");

    estimate.put("items", 6_000);
    assertThat(lines(Group.SCORES, Sentences.PLAIN).get(0))
        .endsWith("; the verdict is measured on 6,000 items, and is more reliable");
  }

  @Test
  void bothLanguagesHaveTheSameFacts() throws IOException {
    for (Group group : Group.values()) {
      assertThat(lines(group, GERMAN)).isNotEmpty().hasSameSizeAs(lines(group, Sentences.PLAIN));
    }
  }

  @Test
  void keepsEarlierNumbersOfWorkersBesideTheReasonForOnlyOne() throws IOException {
    run.putPOJO("workerLimit", STREAMED);
    run.withObject("/result")
        .putPOJO("workers", List.of(new WorkerCountChange(1, 2), new WorkerCountChange(1300, 1)));

    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains("Workers: 2, 1 from iteration 1,300, " + STREAMED.sentence());
  }

  @Test
  void namesTheThreadsOnlyIfTheWorkerSendsThem() throws IOException {
    RunProgress progress = runningOn("a");
    assertThat(lines(Group.WORKERS, Sentences.PLAIN)).noneMatch(line -> line.startsWith("Threads"));

    run.putPOJO("progress", progress.withThreads(8));
    assertThat(lines(Group.WORKERS, Sentences.PLAIN)).contains("Threads: 8");
  }

  @Test
  void countsNoWorkerThatIsLostOrMissing() throws IOException {
    String exchange = "; 6 % of the time goes into exchanging weights";
    runningOn("a", "b");
    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains("Workers: 2 (a 250 items/s, b 250 items/s)" + exchange);
    assertThat(lines(Group.WORKERS, Sentences.PLAIN, "a"))
        .contains("Workers: 1 of 2 (b 250 items/s)" + exchange);

    runningOn("b");
    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains("Workers: 1 of 2 (b 250 items/s)" + exchange);
  }

  @Test
  void describesTheProgressOfARunningRun() throws IOException {
    runningOn("a");

    assertThat(lines(Group.TRAINING, Sentences.PLAIN))
        .contains("Progress: training, epoch 1/2, iteration 3/4,000, 1,500 items/s");
  }

  private RunProgress runningOn(String... workers) {
    List<WorkerSpeed> speeds = Stream.of(workers).map(name -> new WorkerSpeed(name, 250)).toList();
    RunProgress progress =
        new RunProgress(
            "r",
            1,
            RunProgress.Phase.TRAINING,
            1,
            2,
            3,
            4000,
            null,
            1500.0,
            new RunWorkers(2, 0.06, speeds));
    run.put("state", "RUNNING").putPOJO("progress", progress).remove("result");
    return progress;
  }

  private List<String> lines(Group group, Sentences sentences, String... lost) throws IOException {
    RunView view = Json.read(Json.bytes(run), RunView.class);
    return new RunFacts(view, sentences, Instant::toString, "mnist", null, List.of(lost))
        .of(group).stream().map(fact -> fact.label() + ": " + fact.value()).toList();
  }
}
