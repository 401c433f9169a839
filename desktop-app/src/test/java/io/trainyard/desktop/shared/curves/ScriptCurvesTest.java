package io.trainyard.desktop.shared.curves;

import static io.trainyard.desktop.page.SampleScripts.batch;
import static io.trainyard.desktop.page.SampleScripts.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.chart.PointSeries;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScriptCurvesTest {
  private final RunTelemetry telemetry = new RunTelemetry();

  private static List<Double> values(PointSeries points) {
    return IntStream.range(0, points.size()).mapToObj(i -> points.get(i).value()).toList();
  }

  private void log(long sequence, long step, String name, double value) {
    telemetry.metrics(List.of(batch(sequence, step, Map.of(name, value))));
  }

  @Test
  void goesOnFromTheStoredCurvesAndSkipsTheBatchesThatTheyHave() {
    telemetry.series(series(2, 3.0, 2.0), List.of());
    log(2, 1, "loss", 99);
    log(3, 2, "loss", 1);
    log(3, 2, "loss", 99);
    telemetry.series(series(2, 3.0, 2.0), List.of());

    assertThat(values(telemetry.trainingLoss())).containsExactly(3.0, 2.0, 1.0);
  }

  @Test
  void drawsTheSpikeOfAReducedCurveAndSmoothsItsMeans() {
    RunSeries.Curve reduced =
        new RunSeries.Curve(
            "loss",
            List.of(0L, 2_500L, 5_000L),
            List.of(1.0, 50.0, 1.0),
            List.of(1.0, 2.0, 1.0),
            5_001,
            1);

    telemetry.series(new RunSeries(1, List.of(reduced), "loss", null), List.of());

    assertThat(values(telemetry.trainingLoss())).containsExactly(1.0, 50.0, 1.0);
    assertThat(Arrays.stream(telemetry.trainingLoss().outline()).max().orElseThrow())
        .isBetween(1.0, 2.0);
  }

  @Test
  void takesFromNewerStoredCurvesWhatTheFeedHasMissed() {
    log(1, 0, "loss", 3);
    telemetry.series(series(3, 3.0, 2.0, 1.0), List.of());

    assertThat(values(telemetry.trainingLoss())).containsExactly(3.0, 2.0, 1.0);
  }

  @Test
  void theTimeLeavesOutThePauseBeforeAFurtherAttempt() {
    log(5, 0, "loss", 2);
    var point = new ScriptPoint(1, 9_000_000, Map.of("loss", 1.0));

    telemetry.metrics(
        List.of(batch(2, 9_000, null, new ScriptData(List.of(point), null, "loss", null))));

    assertThat(telemetry.trainingLoss().get(1).atMillis()).isEqualTo(5_000);
  }

  @Test
  void drawsNoLossForAScriptThatLogsNone() {
    List<Metric> history = List.of(batch(1, null, null));
    telemetry.series(new RunSeries(1, List.of(), null, null), history);
    telemetry.metrics(history);
    log(2, 5, "reward", 7);

    assertThat(values(telemetry.trainingLoss())).isEmpty();
    assertThat(values(telemetry.throughput())).isEmpty();
  }

  @Test
  void findsTheValidationAccuracyWhenItAppearsAndReadsPercentages() {
    log(1, 0, "train/accuracy", 0.9);
    log(2, 1, "val_acc", 0.5);
    log(3, 2, "val_acc", 80);

    assertThat(values(telemetry.validationScore())).containsExactly(0.005, 0.8);
  }

  @Test
  void aStepThatIsLoggedAgainHasItsLastValue() {
    log(1, 0, "loss", 3);
    log(2, 1, "loss", 2);
    assertThat(telemetry.script().goesBack(telemetry.trainingLoss())).isFalse();

    log(3, 0, "loss", Double.NaN);

    assertThat(values(telemetry.trainingLoss())).containsExactly(Double.NaN, 2.0);
    assertThat(telemetry.script().goesBack(telemetry.trainingLoss())).isTrue();
  }

  @Test
  void layersArriveWithTheFirstProbeEvenAtStepZero() {
    LayerView layer = new LayerView("fc", "dense", "Linear", null, null, false, List.of(10), 50, 0);
    ScriptProbe probe = new ScriptProbe(List.of(4), List.of(layer), null, null);
    telemetry.metrics(
        List.of(
            batch(
                1, new NetworkSample(0, List.of()), new ScriptData(List.of(), probe, null, null))));

    RunNetwork network =
        telemetry
            .network()
            .appendTo(new RunNetwork("s", List.of(), List.of(), List.of(), List.of()));

    assertThat(network.layers()).containsExactly(layer);
    assertThat(network.samples()).hasSize(1);
  }
}
