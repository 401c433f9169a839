package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Improvement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs on later versions of a dataset. */
@Tag("long")
class TrainAgainIT {
  private final TestCluster cluster = TestCluster.shared();
  private final TrainyardClient client =
      new TrainyardClient(
          ClientConfig.of(List.of(cluster.master()), succeed("token").out().strip()));

  @TempDir Path folder;

  @Test
  void overThreeVersionsOnlyNewPhotosAreEncoded() throws IOException {
    RealWeights.assume(cluster, Encoder.DINOV2_SMALL);
    DrawnShapes drawn = new DrawnShapes();
    // Other tests must not find these pictures encoded, nor this test theirs.
    drawn.draw(folder.resolve("unused.png"), true);
    Path shapes = drawn.folder(folder.resolve("changing-shapes"), 24);
    Files.move(shapes.resolve("disc/0.png"), shapes.resolve("square/0.png"));
    RunView first =
        awaitSuccess(
            succeed("train", shapes.toString(), "--json").lastJson().required("runId").asText());
    Correction corrected =
        new Correction(null, null, "square/0.png", null, Correction.LABEL, "disc");
    String second =
        change(
            Objects.requireNonNull(first.datasetId()),
            corrected,
            Map.of("square", "box"),
            List.of());
    List<Path> discs =
        List.of(
            drawn.draw(folder.resolve("a.png"), true), drawn.draw(folder.resolve("b.png"), true));
    String third = change(second, firstItem(Correction.LEAVE_OUT), Map.of(), discs);

    RunView last = again(first, third);
    RunView middle = again(first, second);

    assertThat(log(last)).contains("encodes 2 items; the embeddings of 23 more are stored already");
    assertThat(log(middle)).contains("the embeddings of all 24 items are stored already");
    assertThat(client.models().improvement(first.runId(), null).caveats())
        .containsExactly(Improvement.NO_EARLIER_MODEL);
    assertThat(client.models().improvement(middle.runId(), null).caveats())
        .containsExactly(Improvement.ONLY_MISTAKES);
    Improvement found = client.models().improvement(last.runId(), null);
    assertThat(found.sinceRunId()).isEqualTo(first.runId());
    assertThat(found.sharedItems()).isEqualTo(23);
    // An embedding of another item, or the old label, would be a mistake.
    assertThat(found.sentence())
        .startsWith("No clear difference: 0 answers became right and 0 became wrong");
    assertThat(client.models().improvement(last.runId(), middle.runId()).sharedItems())
        .isEqualTo(23);
  }

  static Stream<TinyDataset> tables() {
    return Stream.of(TinyDataset.TABLE, TinyDataset.PRICES, TinyDataset.TAGS);
  }

  /** The loss tells whether the folds of version 1 were cut again as they had been. */
  @ParameterizedTest
  @MethodSource("tables")
  void aVersionWithTheSameItemsHasTheSameFolds(TinyDataset table) throws IOException {
    Path file = table.content().write(folder);
    // Without its last row, it is not the dataset that other tests share.
    List<String> rows = Files.readAllLines(file);
    Files.write(file, rows.subList(0, rows.size() - 1));
    String name =
        new TinyDataset("again-" + table.name(), into -> file, table.options())
            .storeIn(cluster, folder);
    JsonNode trained = succeed("train", "--dataset", name, "--epochs", "2", "--json").lastJson();
    RunView first = awaitSuccess(trained.required("runId").asText());

    RunView second =
        again(
            first,
            change(
                Objects.requireNonNull(first.datasetId()),
                firstItem(Correction.CONFIRM),
                Map.of(),
                List.of()));

    assertThat(second.training().hyperparameters().folds()).isEqualTo(5);
    assertThat(Objects.requireNonNull(second.result()).trainLoss())
        .isEqualTo(Objects.requireNonNull(first.result()).trainLoss());
    Improvement found = client.models().improvement(second.runId(), null);
    assertThat(found.outcome()).isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(found.fixed() + found.broken()).isZero();
    assertThat(found.caveats()).isEmpty();
    assertThat(Objects.requireNonNull(found.after()).value())
        .isCloseTo(
            Objects.requireNonNull(Objects.requireNonNull(second.result()).estimate()).value(),
            within(1e-6));
  }

  @Test
  void acceptingTheModelsAnswersNeitherRaisesTheVerdictNorHelps() throws IOException {
    Random random = new Random(3);
    Stream<String> rows =
        random
            .doubles(400)
            .mapToObj(x ->
                x
                    + ","
                    + random.nextDouble()
                    + ","
                    + (random.nextDouble() < 0.2 + 0.6 * x ? "left" : "stayed"));
    Path file =
        Files.write(
            folder.resolve("own-answers.csv"),
            Stream.concat(Stream.of("x,y,status"), rows).toList());
    RunView first = train(file);
    List<Correction> accepted =
        client.models().assessment(first.runId(), 50, 0).mistakes().items().stream()
            .map(item ->
                new Correction(
                    item.place().split(),
                    item.place().index(),
                    null,
                    null,
                    Correction.LABEL,
                    item.predicted()))
            .toList();
    VersionRequest request = new VersionRequest(accepted, null, null, null, null);
    client.datasets().addVersion("own-answers@1", request, List.of(), TransferProgress.NONE);

    RunView second = again(first, "own-answers");

    assertThat(estimate(second).value()).isLessThanOrEqualTo(estimate(first).value());
    assertThat(estimate(second).byNewestLabels().value()).isGreaterThan(estimate(first).high());
    assertThat(client.models().improvement(second.runId(), null).outcome())
        .isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(train(file).datasetId()).isEqualTo(first.datasetId());
  }

  private RunView train(Path file) throws IOException {
    return awaitSuccess(
        succeed("train", file.toString(), "--json").lastJson().required("runId").asText());
  }

  private static Estimate estimate(RunView run) {
    return Objects.requireNonNull(Objects.requireNonNull(run.result()).estimate());
  }

  private static Correction firstItem(String action) {
    return new Correction("training", 0L, null, null, action, null);
  }

  private String change(
      String base, Correction correction, Map<String, String> classes, List<Path> discs) {
    List<Addition> additions =
        IntStream.range(0, discs.size())
            .mapToObj(part -> new Addition(part, null, null, null, "disc"))
            .toList();
    VersionRequest request =
        new VersionRequest(List.of(correction), classes, additions, null, null);
    return client.datasets().addVersion(base, request, discs, TransferProgress.NONE).dataset().id();
  }

  private RunView again(RunView run, String dataset) {
    CloneRequest changes =
        new CloneRequest(null, dataset, null, null, null, null, null, null, null, null, Map.of());
    return awaitSuccess(client.runs().vary(run.runId(), changes).runId());
  }

  private RunView awaitSuccess(String run) {
    RunView ended =
        await()
            .atMost(Duration.ofMinutes(3))
            .until(() -> client.runs().find(run), view -> view.state().isTerminal());
    assertThat(ended.result()).as(ended.reason()).isNotNull();
    return ended;
  }

  private String log(RunView run) {
    return await()
        .until(
            () -> cluster.get("/api/v1/runs/" + run.runId() + "/logs").body(),
            text -> text.contains("embeddings"));
  }

  private ShellCommand.Result succeed(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result;
  }
}
