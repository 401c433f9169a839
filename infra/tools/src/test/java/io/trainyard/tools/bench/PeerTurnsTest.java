package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import io.trainyard.tools.bench.PeerComparison.ClusterTraining;
import io.trainyard.tools.bench.PeerComparison.FirstRun;
import io.trainyard.tools.bench.PeerComparison.Matched;
import io.trainyard.tools.bench.PeerComparison.SpeedRatios;
import io.trainyard.tools.bench.PeerComparison.Spread;
import io.trainyard.tools.bench.PeerTurns.Turn;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerTurnsTest {
  // The medians of the speeds and of the times come from different turns.
  private static final Turn FIRST = turn(30_000, 12, peer(10_000, 5), 30);
  private static final Turn SECOND = turn(9_000, 10, peer(16_000, 6), 7);
  private static final Turn THIRD = turn(20_000, 50, peer(40_000, 20), 8);

  private static PeerRun peer(double speed, double seconds) {
    return new PeerRun("2.13.0", 2, speed, 0.97, 0.25, seconds, 500, null);
  }

  private static Turn turn(double speed, double seconds, PeerRun peer, double processSeconds) {
    ClusterTraining one = new ClusterTraining(1, speed, 0.98, 0.5, seconds);
    ClusterTraining two = new ClusterTraining(2, 1.5 * speed, 0.98, 0.5, seconds - 1);
    return new Turn(List.of(one, two), speed / 2, true, peer, processSeconds);
  }

  private static List<PeerComparison> compare(Turn... turns) {
    return new PeerTurns(ModelType.CNN, List.of(turns)).compare(new MatrixPeak(50, 100));
  }

  @Test
  void eachFigureIsTheMedianOfItsOwnValues() {
    PeerComparison row = compare(FIRST, SECOND, THIRD).get(0);

    assertThat(row.imagesPerSecond()).isEqualTo(20_000);
    assertThat(row.runSeconds()).isEqualTo(12);
    assertThat(row.matched()).isEqualTo(new Matched(2, 16_000, 0.97, 0.25, 6, 1.25, 2));
    assertThat(row.firstRun()).isEqualTo(new FirstRun(12, 8, 1.5));
  }

  @Test
  void aRatioOfSpeedsComparesTrainingsOfTheSameTurn() {
    assertThat(compare(FIRST, SECOND, THIRD).get(0).speedRatios())
        .isEqualTo(new SpeedRatios(new Spread(0.5625, 0.5, 3), new Spread(0.28125, 0.25, 1.5)));
  }

  @Test
  void severalWorkersHaveTheirOwnMediansAndNoFirstRun() {
    PeerComparison row = compare(FIRST, SECOND, THIRD).get(1);

    assertThat(row.workers()).isEqualTo(2);
    assertThat(row.speedup()).isEqualTo(1.5);
    assertThat(row.runSeconds()).isEqualTo(11);
    assertThat(row.firstRun()).isNull();
  }

  @Test
  void oneTurnOnARunningWorkerLeavesTheFirstRunOut() {
    Turn warm = new Turn(SECOND.cluster(), 4_500, false, SECOND.peer(), 7);

    assertThat(compare(FIRST, warm, THIRD).get(0).firstRun()).isNull();
  }

  @Test
  void aSingleTurnIsItsOwnMedian() {
    assertThat(compare(FIRST).get(0).firstRun()).isEqualTo(new FirstRun(12, 30, 0.4));
  }
}
