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
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.run.WorkerSpeed;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void aTimeTakesThePlaceOfTheEpochsThatWereOnlyExpected() throws IOException {
    run.withObject("/hyperparameters").put("time", "5m");

    assertThat(lines(Group.SETTINGS, Sentences.PLAIN))
        .anyMatch(line -> line.endsWith(": 5m"))
        .noneMatch(line -> line.startsWith("Epochs"));
  }

  @Test
  void saysThatTheTimesOfAResumedRunAreThoseOfItsLastAttempt() throws IOException {
    run.put("attempt", 1);
    assertThat(lines(Group.TRAINING, Sentences.PLAIN)).noneMatch(it -> it.contains("last attempt"));
    run.put("attempt", 2);
    assertThat(lines(Group.TRAINING, Sentences.PLAIN)).anyMatch(it -> it.contains("last attempt"));
  }

  @Test
  void showsChangedSettings() throws IOException {
    run.withObject("/hyperparameters").put("weightDecay", 0.001).put("mirror", true);

    assertThat(lines(Group.SETTINGS, GERMAN))
        .contains("Gewichtszerfall: 0,001")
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
    for (Group group : EnumSet.complementOf(EnumSet.of(Group.FILES))) {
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

  @Test
  void describesTenComputersInAFewLines() throws IOException {
    List<WorkerSpeed> speeds =
        IntStream.range(0, 4).mapToObj(i -> new WorkerSpeed("w" + i, 250 + i)).toList();
    running(new RunWorkers(4, 0.06, speeds, Bottleneck.slowComputer("pc3"), room(100)));

    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains(
            "Workers: 4 (250 to 253 items/s each); 6 % of the time goes into exchanging weights",
            """
            Computers: Shares of the work: pc0 25 %, pc1 25 %, pc2 25 %, pc3 25 %.
            pc5, pc6, pc7 and 2 others are not used: more computers would make this run no faster, or less accurate.
            pc4 does not help: its link has 1.6 Mbit/s.\
            """,
            "Bottleneck: Limited now by one slow computer, pc3.");
  }

  @ParameterizedTest
  @CsvSource({
    "LINK, , Limited now by the link.",
    "DATA, , 'Limited now by the data, which other computers are still fetching.'",
    "HEAT, pc2, Limited now by HEAT pc2.",
    ", , 'Neither the link, a slow computer nor the data limits the run now.'"
  })
  void namesWhatLimitsTheRun(@Nullable String code, @Nullable String computer, String sentence)
      throws IOException {
    running(
        new RunWorkers(
            4, 0, List.of(), code == null ? null : new Bottleneck(code, computer), room(1)));

    assertThat(lines(Group.WORKERS, Sentences.PLAIN)).contains("Bottleneck: " + sentence);
  }

  @Test
  void claimsNothingAboutARunWhoseLimitIsNotMeasured() throws IOException {
    runningOn("a", "b");

    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .noneMatch(line -> line.startsWith("Bottleneck"));
  }

  @ParameterizedTest
  @CsvSource({
    "140, 5.2, About 5.2 times as fast as pc0 alone, 'Etwa 5,2-mal so schnell wie pc0 allein'",
    "-10, 0.7, No faster than pc0 alone, Nicht schneller als pc0 allein"
  })
  void estimatesTheSpeedUpFromTheSavings(
      double savedByEach, double factor, String english, String german) throws IOException {
    run.withObject("/result")
        .putPOJO("computers", room(savedByEach))
        .putPOJO("seconds", new PhaseTimes(4, 90, 3, 2, 1));
    RunView view = Json.read(Json.bytes(run), RunView.class);

    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains("Speed-up: " + english + " (estimated).");
    assertThat(lines(Group.WORKERS, GERMAN))
        .contains("Beschleunigung: " + german + " (geschätzt).");
    assertThat(Json.tree(Json.bytes(view)).at("/result/estimatedSpeedUp").asDouble())
        .isEqualTo(factor);
    assertThat(Json.read(Json.bytes(view), RunView.class)).isEqualTo(view);
  }

  @Test
  void summarisesManyChangesOfTheWorkers() throws IOException {
    run.withObject("/result")
        .putPOJO(
            "workers",
            IntStream.of(1, 2, 5, 8, 10, 9)
                .mapToObj(count -> new WorkerCountChange(count, count))
                .toList());

    assertThat(lines(Group.WORKERS, Sentences.PLAIN))
        .contains("Workers: up to 10, and 9 at the end");
  }

  /** Four of ten computers work, and each of the three helpers has saved this many seconds. */
  private static List<ComputerWork> room(double saved) {
    return IntStream.range(0, 10)
        .mapToObj(i ->
            i < 4
                ? new ComputerWork("pc" + i, 0.25, i == 0 ? null : saved, null, null, null)
                : new ComputerWork(
                    "pc" + i, 0, null, 1.6, i == 4 ? "SLOW_LINK" : "ENOUGH_COMPUTERS", null))
        .toList();
  }

  private RunProgress runningOn(String... workers) {
    List<WorkerSpeed> speeds = Stream.of(workers).map(name -> new WorkerSpeed(name, 250)).toList();
    return running(RunWorkers.unlimited(2, 0.06, speeds));
  }

  private RunProgress running(RunWorkers workers) {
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
            workers,
            null,
            null,
            null,
            null);
    run.put("state", "RUNNING").putPOJO("progress", progress).remove("result");
    return progress;
  }

  private List<String> lines(Group group, Sentences sentences, String... lost) throws IOException {
    RunView view = Json.read(Json.bytes(run), RunView.class);
    return new RunFacts(view, sentences, Instant::toString, "mnist", null, List.of(lost))
        .of(group).stream().map(fact -> fact.label() + ": " + fact.value()).toList();
  }

  @Test
  void aScriptHasItsOwnFactsAndNoStandIns() throws IOException {
    RunView script = Json.read(Golden.answer(Route.SCRIPT_END).orElseThrow(), RunView.class);
    RunFacts facts = new RunFacts(script, GERMAN, Object::toString, "train.py", null, List.of());

    assertThat(facts.of(Group.RUN))
        .contains(new Fact("Befehl", "python train.py"), new Fact("Exit-Code", "0"));
    assertThat(facts.of(Group.SETTINGS)).containsExactly(new Fact("lr", "0.1"));
    assertThat(facts.of(Group.SCORES)).startsWith(new Fact("loss", "1,25"));
    assertThat(facts.of(Group.FILES)).containsExactly(new Fact("weights.pt", "44,8 MB"));
    assertThat(facts.of(Group.DATA)).isEmpty();
    assertThat(facts.of(Group.MODEL)).isEmpty();
  }
}
