package io.trainyard.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.cli.text.Style;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.ModelType;
import io.trainyard.tools.bench.PeerComparison.ClusterTraining;
import io.trainyard.tools.bench.PeerTurns.Turn;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PeerBenchReportTest {
  private static final MatrixPeak PEAK = new MatrixPeak(50, 100);
  private static final List<ClusterTraining> CLUSTER =
      List.of(
          new ClusterTraining(1, 12_000, 0.9787, 0.3, 20),
          new ClusterTraining(2, 18_000, 0.9786, 0.25, 12));
  private static final PeerRun TWO_THREADS =
      new PeerRun("2.13.0", 2, 15_000, 0.9782, 0.125, 16, 500, 2_000_000L);

  private static PeerBenchReport report(ModelType model, PeerRun peer) {
    return report(model, new Turn(CLUSTER, 7_500, false, peer, 25));
  }

  private static PeerBenchReport report(ModelType model, Turn turn) {
    return report(model, turn, null);
  }

  private static PeerBenchReport report(
      ModelType model, Turn turn, @Nullable PeerComparison recipe) {
    return new PeerBenchReport(
        new Machine(2, "Quick 9", "17.0.1"),
        new BenchReport.Cluster("1.0", 2, 2, 0),
        "mnist",
        false,
        3,
        "PyTorch 2.13.0",
        PEAK,
        new PeerTurns(model, List.of(turn, turn, turn)).compare(PEAK),
        recipe);
  }

  private static JsonNode json(String text) throws IOException {
    return Json.tree(text.getBytes(UTF_8));
  }

  @Test
  void theNumberOfWorkersDoublesUntilAllTakePart() {
    assertThat(PeerBenchmark.countsAboveOne(1)).isEmpty();
    assertThat(PeerBenchmark.countsAboveOne(2)).containsExactly(2);
    assertThat(PeerBenchmark.countsAboveOne(6)).containsExactly(2, 4, 6);
  }

  @Test
  void pyTorchAlsoTriesOneThreadAndHalfOfTheCores() {
    assertThat(PeerBenchmark.threadCounts(1)).containsExactly(1);
    assertThat(PeerBenchmark.threadCounts(2)).containsExactly(1, 2);
    assertThat(PeerBenchmark.threadCounts(12)).containsExactly(1, 2, 4, 6, 8, 12);
  }

  @Test
  void jsonComparesTheDefaultRunWithTheFastestPyTorch() throws IOException {
    JsonNode report = json(Json.text(report(ModelType.MLP, TWO_THREADS)));

    assertThat(report.get("peak"))
        .isEqualTo(json("{\"oneThreadGflops\": 50.0, \"allThreadsGflops\": 100.0}"));
    assertThat(report.get("turns").asInt()).isEqualTo(3);
    assertThat(report.get("models")).hasSize(2);
    assertThat(report.get("models").get(0))
        .isEqualTo(
            json(
                """
                {"model": "MLP", "workers": 1, "imagesPerSecond": 12000.0, "speedup": 1.0,
                 "accuracy": 0.9787, "testSeconds": 0.3, "runSeconds": 20.0, "peakShare": 0.24, "ratio": 0.8,
                 "peerImagesPerSecond": 15000.0, "peerAccuracy": 0.9782, "peerThreads": 2, "firstRun": null,
                 "speedRatios": {"sampled": {"median": 0.8, "min": 0.8, "max": 0.8},
                                 "exact": {"median": 0.5, "min": 0.5, "max": 0.5}},
                 "matched": {"threads": 2, "imagesPerSecond": 15000.0, "accuracy": 0.9782,
                             "testSeconds": 0.125, "runSeconds": 16.0, "ratio": 0.8, "testRatio": %s}}
                """
                    .formatted(0.3 / 0.125)));
  }

  @Test
  void textShowsSpeedsTestTimesAndTheirRatios() {
    assertThat(report(ModelType.MLP, TWO_THREADS).lines(Style.PLAIN))
        .map(line -> line.replaceAll(" +", " "))
        .containsSubsequence(
            "Peak: 50 GFLOPS on one core and 100 on all, in a product of float32 matrices",
            "Peer: PyTorch 2.13.0",
            "Turns: 3, of which each figure is the median",
            "mlp 1 12,000 1.00 24 % 15,000 2 0.80",
            "mlp 2 18,000 1.50 36 % 15,000 2 1.20",
            "mlp 0.80 (0.80 to 0.80) 0.50 (0.50 to 0.50)",
            "No first run was measured: that needs the embedded mode, with no other work.",
            "The whole run on running workers, without the start of Python:",
            "mlp 1 20.00 s 16.00 s 1.25",
            "mlp 2 12.00 s 16.00 s 0.75",
            "mlp 1 0.30 s 97.87 % 0.13 s 97.82 % 2.40",
            "mlp 2 0.25 s 97.86 % 0.13 s 97.82 % 2.00");
  }

  @Test
  void textComparesAFirstRunOnlyWithTheWholeProcessOfPython() {
    Turn turn = new Turn(CLUSTER.subList(0, 1), 7_500, true, TWO_THREADS, 25);

    assertThat(report(ModelType.MLP, turn).lines(Style.PLAIN))
        .map(line -> line.replaceAll(" +", " "))
        .containsSubsequence(
            "The whole first run, with the start of a new worker and of Python:",
            "mlp 1 20.00 s 25.00 s 0.80")
        .noneMatch(line -> line.contains("16.00 s") || line.contains("running workers"));
  }

  @Test
  void jsonHasThePeersTimeWithAndWithoutTheStartOfPython() throws IOException {
    Turn turn = new Turn(CLUSTER, 7_500, true, TWO_THREADS, 25);

    JsonNode row = json(Json.text(report(ModelType.MLP, turn))).at("/models/0");

    assertThat(row.get("firstRun"))
        .isEqualTo(json("{\"seconds\": 20.0, \"peerSeconds\": 25.0, \"ratio\": 0.8}"));
    assertThat(row.at("/matched/runSeconds").asDouble()).isEqualTo(16);
  }

  @Test
  void theSmallRecipeIsARowOfTheTextAndAFieldBesideTheModels() throws IOException {
    PeerRun peer = new PeerRun("2.13.0", 2, 2_000, 0.99, 2, 30, 500, null);
    Turn exact =
        new Turn(List.of(new ClusterTraining(1, 3_000, 0.99, 1, 24)), 3_000, false, peer, 35);
    PeerBenchReport report =
        report(
            ModelType.CNN,
            new Turn(CLUSTER, 7_500, true, TWO_THREADS, 25),
            new PeerTurns(ModelType.CNN, List.of(exact)).compareExact(PEAK));

    assertThat(report.lines(Style.PLAIN))
        .map(line -> line.replaceAll(" +", " "))
        .containsSubsequence(
            "cnn 1 12,000 1.00 24 % 15,000 2 0.80",
            "convnet-small 1 3,000 1.00 - 2,000 2 1.50",
            "convnet-small - 1.50 (1.50 to 1.50)",
            "The whole run on running workers, without the start of Python:",
            "convnet-small 1 24.00 s 30.00 s 0.80");
    JsonNode fields = json(Json.text(report));
    assertThat(fields.get("models")).hasSize(CLUSTER.size());
    assertThat(fields.at("/smallRecipe/speedRatios/exact/median").asDouble()).isEqualTo(1.5);
  }

  @Test
  void aCnnHasNoShareOfThePeak() {
    PeerRun cnn = new PeerRun("2.13.0", 1, 10_000, 0.9781, 0.2, 16, 500, null);

    assertThat(report(ModelType.CNN, cnn).lines(Style.PLAIN))
        .anyMatch(line -> line.matches("cnn +2 +18,000 +1\\.50 +- +10,000 +1 +1\\.80"));
  }

  @Test
  void thePeakIsThatOfOneThreadIfAllReachLess() {
    assertThat(new MatrixPeak(50, 40).share(30e9)).isEqualTo(0.6);
  }
}
