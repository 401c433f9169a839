package io.trainyard.node.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.SearchTrial.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

class AshaRuleTest {
  private final SearchScenario scenario =
      new SearchScenario(new RunScenario()).submitted(SearchScenario.spec(SearchMethod.ASHA, 30));

  @Test
  void comparesTrialsAfterANinthAndAThirdOfTheEpochs() {
    assertThat(AshaRule.rungs(9)).containsExactly(1, 3);
    assertThat(AshaRule.rungs(27)).containsExactly(3, 9);
    assertThat(AshaRule.rungs(2)).containsExactly(1);
    assertThat(AshaRule.rungs(1)).isEmpty();
  }

  @Test
  void stopsATrialThatIsNotAmongTheBestThirdOfThoseBeforeIt() {
    IntStream.rangeClosed(1, 4).forEach(i -> scenario.runningTrial());
    scenario.reported(1, 1, 0.5).reported(2, 1, 0.4).reported(3, 1, 0.6).reported(4, 1, 0.55);

    assertThat(stopped()).containsExactly(2, 4);
    assertThat(AshaRule.reasonToStop(scenario.search(), trial(4)).orElseThrow().sentence())
        .isEqualTo("was stopped by its search: 55.0 % after epoch 1 is not among the best third");
  }

  @Test
  void ofEqualAccuraciesTheLowerLossWinsAndThenTheFirstReport() {
    IntStream.rangeClosed(1, 3).forEach(i -> scenario.runningTrial());
    scenario.reported(1, 1, 0.5, 0.9).reported(2, 1, 0.5, 0.8).reported(3, 1, 0.5, 0.8);

    assertThat(stopped()).containsExactly(3);
  }

  @Test
  void keepsTheLowerScoreIfTheMetricIsALoss() {
    Search search = searchWithLosses(0.5, 0.4, 0.6, 0.45);

    assertThat(search.trials())
        .filteredOn(trial -> AshaRule.reasonToStop(search, trial).isPresent())
        .extracting(SearchTrial::runId)
        .containsExactly("t3", "t4");
  }

  @Test
  void neverStopsATrialAfterItsLastEpochOrForEpochsBetweenTheRungs() {
    scenario.runningTrial().runningTrial();
    scenario.reported(1, 1, 0.5).reported(1, 2, 0.9).reported(1, 3, 0.5).reported(1, 9, 0.9);
    scenario.reported(2, 1, 0.6).reported(2, 2, 0.6).reported(2, 3, 0.6).reported(2, 9, 0.6);

    assertThat(stopped()).isEmpty();
  }

  @Test
  void otherMethodsStopNoTrial() {
    SearchScenario random =
        new SearchScenario(new RunScenario())
            .submitted(SearchScenario.spec(SearchMethod.RANDOM, 2))
            .runningTrial()
            .runningTrial()
            .reported(1, 1, 0.9)
            .reported(2, 1, 0.1);

    assertThat(AshaRule.reasonToStop(random.search(), random.search().trials().get(1))).isEmpty();
  }

  /** Learning curves that rise towards a limit, which noise hides a little after few epochs. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void reachesTheBestTrialWithAThirdOfTheEpochsOfARandomSearch(long seed) {
    Random random = new Random(seed);
    double best = 0;
    double reached = 0;
    int epochs = 0;
    for (int number = 1; number <= 30; number++) {
      double limit = 0.5 + 0.5 * random.nextDouble();
      best = Math.max(best, limit);
      scenario.runningTrial();
      for (int epoch = 1; epoch <= 9; epoch++) {
        epochs++;
        double accuracy = limit * (1 - StrictMath.exp(-epoch)) + 0.005 * random.nextGaussian();
        scenario.reported(number, epoch, accuracy);
        String run = "t" + number;
        var reason = AshaRule.reasonToStop(scenario.search(), trial(number));
        if (reason.isPresent()) {
          scenario.journal.then(
              new CancelRequested(run, reason.get().sentence(), reason.get().coded()));
          break;
        }
        reached = epoch == 9 ? Math.max(reached, limit) : reached;
      }
    }

    assertThat(reached).isEqualTo(best);
    assertThat(epochs).isLessThanOrEqualTo(30 * 9 / 3);
  }

  /** A search in which each trial has reported one of the scores after its first epoch. */
  private Search searchWithLosses(double... scores) {
    PVector<SearchTrial> trials = TreePVector.empty();
    for (int i = 0; i < scores.length; i++) {
      Report report = new Report(1, ScoreMetric.LOSS.of(scores[i]), 1, i);
      trials = trials.plus(new SearchTrial("t" + (i + 1), 9, TreePVector.singleton(report)));
    }
    Search like = scenario.search();
    return new Search(
        like.submission(),
        like.offset(),
        like.submittedAt(),
        like.settings(),
        like.phase(),
        like.activeTime(),
        trials,
        null);
  }

  private SearchTrial trial(int number) {
    return scenario.search().trials().get(number - 1);
  }

  private List<Integer> stopped() {
    List<Integer> numbers = new ArrayList<>();
    for (int number = 1; number <= scenario.search().trials().size(); number++) {
      if (AshaRule.reasonToStop(scenario.search(), trial(number)).isPresent()) {
        numbers.add(number);
      }
    }
    return numbers;
  }
}
