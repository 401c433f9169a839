package io.trainyard.node.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.Series;
import io.trainyard.node.testing.SampleRecords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesServiceTest {
  private static final double NAN = Double.NaN;

  private final IndexedHistory history = new IndexedHistory();
  private final SeriesService series = history.startMaster();

  /** Each step takes a second. */
  private static List<ScriptPoint> points(
      String name, long first, long last, LongToDoubleFunction value) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(
            step -> new ScriptPoint(step, step * 1000, Map.of(name, value.applyAsDouble(step))))
        .toList();
  }

  private static List<ScriptPoint> losses(long first, long last) {
    return points("loss", first, last, step -> (double) step);
  }

  private static SeriesQuery query(String x, @Nullable Double from, @Nullable Double to) {
    return new SeriesQuery(List.of("run"), "loss", x, from, to, 1_000);
  }

  private SeriesValues read(String x, @Nullable Double from, @Nullable Double to) {
    return series.read(query(x, from, to)).runs().getFirst();
  }

  private static List<Series.Value> all(Series master) {
    List<Series.Value> values = new ArrayList<>();
    master.forEachValue(query("step", null, null), values::add);
    return values;
  }

  private MetricRange range(String name) {
    series.awaitRanges(List.of("run"));
    return series.ranges("run").getOrDefault(name, new MetricRange(0, 0, 0, 0));
  }

  @Test
  void anOverviewKeepsSpikesAndReadsNoParts() {
    history.log(
        1,
        points(
            "loss",
            1,
            100_000,
            step -> step == 777 ? 99 : step == 5_000 ? NAN : (double) (step % 2)));
    history.flush(series);
    history.readRows.clear();

    SeriesValues curve = read("step", null, null);

    assertThat(history.readRows).hasSize(1);
    assertThat(curve.x()).hasSizeBetween(500, 1_000).isSorted().startsWith(1).endsWith(100_000);
    assertThat(Arrays.stream(curve.values()).boxed()).contains(99.0, NAN);
    assertThat(curve.means()[100]).isCloseTo(0.5, within(0.01));
    assertThat(curve.exact()).isFalse();
    assertThat(range("loss")).isEqualTo(new MetricRange(100_000, 0, 0, 99));
  }

  @Test
  void aZoomGivesTheLoggedValuesAndOneNeighbourOnEachSide() {
    history.log(1, losses(0, 49_999));
    history.flush(series);
    history.readRows.clear();

    SeriesValues curve = read("step", 8_192.0, 8_194.5);

    assertThat(curve.values()).containsExactly(8_191, 8_192, 8_193, 8_194, 8_195);
    assertThat(List.of(curve.minX(), curve.maxX())).containsExactly(0.0, 49_999.0);
    assertThat(curve.exact()).isTrue();
    assertThat(history.readRows).hasSizeLessThan(5);
    assertThat(read("step", 1e9, null).x()).containsExactly(49_999);
  }

  @Test
  void aWideZoomKeepsItsSpikesAndFillsTheChart() {
    history.log(1, points("loss", 0, 99_999, step -> step == 30_000 ? -1 : (double) (step % 7)));

    SeriesValues curve = read("step", 30_000.0, 60_000.0);

    assertThat(curve.x()).hasSizeBetween(450, 1_000).isSorted().startsWith(29_999).endsWith(60_001);
    assertThat(curve.values()).contains(-1);
    assertThat(curve.means()[200]).isCloseTo(3, within(0.1));
    assertThat(curve.exact()).isFalse();
  }

  @Test
  void aLaterAttemptHidesTheStepsThatItRepeatsOfItsOwnNames() {
    history.log(1, points("loss", 1, 100, step -> step == 80 ? -1 : 5));
    history.log(1, points("accuracy", 1, 100, _ -> 1));
    history.flush(series);
    history.log(2, points("loss", 51, 60, _ -> 4));

    assertThat(read("step", null, null).x()).hasSize(60).isSorted().endsWith(60);
    assertThat(range("loss")).isEqualTo(new MetricRange(60, 4, 4, 5));
    assertThat(range("accuracy").count()).isEqualTo(100);
  }

  @Test
  void theTimeLeavesOutThePauseBetweenAttempts() {
    history.log(1, losses(10, 12));
    history.log(2, losses(5_000, 5_001));

    assertThat(read("time", null, null).x()).containsExactly(0, 1, 2, 2.001, 3.001);
  }

  @Test
  void aMetricAsXGivesItsValueAtTheSameOrTheNearestEarlierStep() {
    history.log(1, losses(1, 6));
    history.log(1, points("lr", 2, 2, _ -> 0.5));
    history.log(1, points("lr", 5, 5, _ -> 0.1));

    SeriesValues curve = read("metric:lr", null, null);

    assertThat(curve.x()).containsExactly(0.5, 0.5, 0.5, 0.1, 0.1);
    assertThat(curve.values()).containsExactly(2, 3, 4, 5, 6);
    assertThat(List.of(curve.minX(), curve.maxX())).containsExactly(0.1, 0.5);
    assertThat(series.read(query("metric:none", null, null)).runs()).isEmpty();
  }

  @Test
  void followsWhatCountsInBothDirections() {
    for (long i = 1; i <= 10; i++) {
      history.store(
          SampleRecords.iteration("run", 1, i, "w", 1, 1, i, 10, (double) -i, 1, history.now));
    }
    history.flush(series);

    history.counting = Counting.EVERYTHING.started(2, 4, 0);
    assertThat(range("loss")).isEqualTo(new MetricRange(4, -4, -4, -1));
    history.flush(series);
    history.counting = Counting.EVERYTHING;
    assertThat(all(history.startMaster())).hasSize(10);
  }

  @Test
  void waitsForABatchThatAppearsAfterALaterOneButPassesARealGap() {
    history.log(1, 1, losses(1, 1));
    history.log(1, 3, losses(3, 3));
    history.log(1, 9, losses(9, 9));
    history.onAwait = () -> history.log(1, 2, losses(2, 2));

    assertThat(read("step", null, null).x()).containsExactly(1, 2, 3, 9);
  }

  @Test
  void writesAtTheEndOfARunSoThatTheNextMasterReadsNoMetrics() {
    history.log(1, losses(1, 10));
    series.refresh();
    assertThat(read("step", null, null).x()).hasSize(10);
    assertThat(history.rows).isEmpty();

    history.scenario.then(RunScenario.end("run", RunState.SUCCEEDED, 0));
    series.refresh();
    history.readMetrics = 0;
    SeriesService next = history.startMaster();
    assertThat(next.ranges("run")).isEmpty();
    next.refresh();

    assertThat(next.ranges("run")).containsEntry("loss", new MetricRange(10, 10, 1, 10));
    assertThat(history.readMetrics).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1})
  void aWriteThatStopsHalfWayRepeatsNoValue(int lostPart) {
    history.log(1, losses(1, 5_000));
    history.flush(series);
    history.log(1, losses(5_001, 9_000));
    history.writable = key -> !key.name().isEmpty() && key.part() != lostPart;
    history.flush(series);
    history.writable = _ -> true;

    assertThat(all(history.startMaster())).hasSize(9_000).doesNotHaveDuplicates();
  }

  @Test
  void buildsEachDamagedRowAgain() {
    history.log(1, losses(1, 5_000));
    history.flush(series);
    for (var key : List.copyOf(history.rows.keySet())) {
      history.rows.put(key, new byte[] {1, 2, 3});
      SeriesService next = history.startMaster();

      assertThat(all(next)).hasSize(5_000);
      history.flush(next);
    }
  }

  @Test
  void leavesNoRowsOfARunThatIsRemovedMeanwhile() {
    history.log(1, losses(1, 100_000));
    history.removed = true;

    series.refresh();

    assertThat(history.rows).isEmpty();
  }

  @Test
  void refusesAnUnknownRun() {
    SeriesQuery query = new SeriesQuery(List.of("run", "other"), "loss", "step", null, null, 10);

    assertThatThrownBy(() -> series.read(query))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("other");
  }

  @Test
  void keepsTheExtremesOfACurveThatIsTooLongForMemory() {
    history.log(1, points("loss", 1, 400_000, step -> step == 9 ? -1 : (double) step));

    SeriesValues curve = read("metric:loss", null, null);

    assertThat(curve.values()).hasSizeBetween(400, 1_000).contains(-1, 400_000);
    assertThat(curve.exact()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void twoMastersAgreeWithAScanOfRandomAttempts(int seed) {
    Random random = new Random(seed);
    List<SeriesService> masters = List.of(series, history.startMaster());
    List<ScriptPoint> expected = new ArrayList<>();
    for (int attempt = 1; attempt <= 3; attempt++) {
      long start = random.nextInt(6_000);
      expected.removeIf(point -> point.step() >= start);
      for (long step = start, batch = 0; batch < 6; batch++) {
        long end = step + random.nextInt(3_000);
        List<ScriptPoint> points =
            points("loss", step, end, _ -> random.nextInt(99) == 0 ? NAN : random.nextGaussian());
        history.log(attempt, points);
        expected.addAll(points);
        history.flush(masters.get(random.nextInt(2)));
        step = seed % 2 == 0 ? end + 1 : Math.max(0, end - random.nextInt(500));
      }
    }
    TreeMap<Long, Double> latest = new TreeMap<>();
    expected.forEach(point -> latest.put(point.step(), point.values().get("loss")));
    List<Double> logged = expected.stream().map(point -> point.values().get("loss")).toList();
    long from = List.copyOf(latest.keySet()).get(1 + random.nextInt(latest.size() - 900));
    List<Double> zoomed =
        List.copyOf(latest.tailMap(latest.lowerKey(from)).values()).subList(0, 500);

    for (SeriesService master : masters) {
      assertThat(all(master).stream().map(Series.Value::value).toList()).isEqualTo(logged);
    }
    long to = List.copyOf(latest.tailMap(from).keySet()).get(497);
    assertThat(Arrays.stream(read("step", (double) from, (double) to).values()).boxed().toList())
        .isEqualTo(zoomed);
    var finite =
        logged.stream().mapToDouble(value -> value).filter(Double::isFinite).summaryStatistics();
    assertThat(range("loss"))
        .isEqualTo(
            new MetricRange(logged.size(), logged.getLast(), finite.getMin(), finite.getMax()));
  }
}
