package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.RunState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** A program with the client of a released version reads and uses the current version. */
@Tag("long")
@ParameterizedClass
@EnumSource(Release.class)
@SuppressWarnings("NullAway.Init")
@OwnCluster(OwnCluster.SHARED)
@ClassPosition(ClusterOrder.WHILE_EMPTY)
class ReleasedClientIT {
  private static final String KINDS = "io.trainyard.acceptance.KindOfRun#ALL";
  private static final String PICTURE_RUN = "CNN on pictures";
  private static final Map<String, String> RUN_IDS = new LinkedHashMap<>();
  private static final Map<RunState, String> SCRIPT_IDS = new EnumMap<>(RunState.class);
  private static final Map<Release, ReleasedClient> CLIENTS = new EnumMap<>(Release.class);

  @TempDir static Path folder;
  private static TestCluster cluster;
  private static TestCluster embedded;
  private static String embeddedRun;
  private static ReleasedClient client;
  private static JsonNode seen;
  private static JsonNode comparisons;

  @Parameter Release release;

  @BeforeAll
  static void createRuns() throws IOException {
    for (Release release : Release.values()) {
      Path sources = Files.createDirectory(folder.resolve(release.version));
      CLIENTS.put(release, ReleasedClient.compile(release, sources));
    }
    cluster = TestCluster.sharedCluster();
    for (KindOfRun kind : KindOfRun.ALL) {
      Encoder needed = KindOfRun.WEIGHTS.get(kind.name());
      if (needed != null && !RealWeights.fetch(cluster, needed)) {
        continue;
      }
      String dataset = kind.dataset().storeIn(cluster, folder);
      RUN_IDS.put(kind.name(), kind.creation().create(cluster, dataset));
    }
    for (RunState state : List.of(RunState.SUCCEEDED, RunState.FAILED, RunState.RUNNING)) {
      ReportedScript script = ReportedScript.begin(TeamMember.host(cluster).client(), "0.1");
      SCRIPT_IDS.put(state, state.isTerminal() ? script.end(state) : script.id());
    }
  }

  @AfterAll
  static void cancelScripts() {
    SCRIPT_IDS.values().forEach(id -> cluster.cancel(id));
  }

  @BeforeAll
  static void createEmbeddedRun(@TempDir Path data) throws IOException {
    embedded = TestCluster.emptyShared();
    KindOfRun kind = KindOfRun.named(PICTURE_RUN);
    TinyDataset.TABLE.storeIn(embedded, data);
    embeddedRun = kind.creation().create(embedded, kind.dataset().storeIn(embedded, data));
  }

  @BeforeParameterizedClassInvocation
  static void readThem(Release release) {
    client = Objects.requireNonNull(CLIENTS.get(release));
    seen = client.run(cluster, "ReadCluster");
    String[] pairs = RUN_IDS.keySet().stream().map(ReleasedClientIT::pairOf).toArray(String[]::new);
    comparisons = client.run(cluster, "CompareRuns", pairs);
  }

  private static String pairOf(String kind) {
    return RUN_IDS.get(kind) + "," + RUN_IDS.get(kind.equals("failed") ? "cancelled" : "failed");
  }

  @ParameterizedTest
  @FieldSource(KINDS)
  void readsARunWithItsHistory(KindOfRun kind) {
    JsonNode run = seenRun(kind.name());

    kind.seen().forEach((at, value) -> assertThat(run.at(at).asText()).as(at).isEqualTo(value));
    assertThat(run.at("/view/dataset").asText()).isEqualTo(kind.dataset().name());
    assertThat(run.at("/view/endedAt").asText()).isNotBlank();
    assertThat(run.path("logLines").asInt()).isPositive();
    assertStreamedToTheEnd(run);
  }

  @ParameterizedTest
  @EnumSource(names = {"SUCCEEDED", "FAILED", "RUNNING"})
  void readsTheRunOfAScript(RunState state) {
    JsonNode run = seen.path("runs").required(String.valueOf(SCRIPT_IDS.get(state)));

    assertThat(run.at("/view/state").asText()).isEqualTo(state.name());
    assertThat(run.at("/view/dataset").asText()).isEqualTo("train.py");
    if (state.isTerminal()) {
      assertStreamedToTheEnd(run);
    }
  }

  private static void assertStreamedToTheEnd(JsonNode run) {
    JsonNode stream = run.path("stream");
    assertThat(stream.path("unreadable")).isEmpty();
    assertThat(stream.path("complete").asBoolean()).isTrue();
    assertThat(stream.path("state")).isEqualTo(run.at("/view/state"));
    assertThat(stream.path("logLines").asInt()).isPositive();
    assertThat(stream.path("epochs")).isEqualTo(run.path("epochs"));
    assertThat(stream.at("/result/modelId")).isEqualTo(run.at("/view/result/modelId"));
  }

  @Test
  void readsTheScoresAndTheModelOfARun() {
    JsonNode run = seenRun(PICTURE_RUN);
    JsonNode result = run.at("/view/result");
    JsonNode model = seen.path("models").path(result.path("modelId").asText());

    assertThat(result.path("testAccuracy").asDouble()).isGreaterThan(0.8);
    assertThat(result.path("validationAccuracy").asDouble()).isGreaterThan(0.8);
    assertThat(result.path("confusion")).hasSize(2);
    assertThat(run.at("/epochs/7/validationAccuracy").asDouble()).isGreaterThan(0.8);
    assertThat(model.at("/view/runId")).isEqualTo(run.at("/view/runId"));
    assertThat(model.at("/view/testAccuracy")).isEqualTo(result.path("testAccuracy"));
    assertThat(model.at("/inputs/labels")).hasToString("[\"flat\",\"upright\"]");
  }

  @Test
  void readsDatasets() {
    JsonNode table = seen.path("datasets").path(TinyDataset.TABLE.name());
    JsonNode pictures = seen.path("datasets").path(TinyDataset.PICTURES.name());

    assertThat(table.at("/view/labels")).hasToString("[\"apple\",\"lemon\"]");
    assertThat(table.at("/view/classItems")).hasToString("[150,150]");
    assertThat(table.at("/defaults/models/0/model").asText()).isEqualTo("MLP");
    assertThat(pictures.at("/view/itemShape")).hasToString("[16,16]");
    assertThat(pictures.path("samples").asInt()).isPositive();
  }

  @Test
  void readsASearchWithItsTrials() {
    JsonNode stopped = seenRun("trial that ASHA stopped").path("view");
    JsonNode search = seen.path("searches").path(stopped.at("/trial/searchId").asText());

    assertThat(search.path("name").asText()).isEqualTo(KindOfRun.SEARCH);
    assertThat(search.path("method").asText()).isEqualTo("ASHA");
    assertThat(search.path("state").asText()).isEqualTo("FINISHED");
    assertThat(search.path("bestAccuracy").asDouble()).isGreaterThan(0.9);
    assertThat(search.path("trials"))
        .hasSize(6)
        .allMatch(trial -> trial.path("validationAccuracy").isNumber())
        .anyMatch(trial -> trial.path("runId").equals(search.path("bestRunId")));
    assertThat(stopped.path("reason").asText()).contains("is not among the best third");
  }

  @ParameterizedTest
  @FieldSource(KINDS)
  void comparesARunWithAnotherOne(KindOfRun kind) {
    JsonNode run = seenRun(kind.name()).path("view");
    String ids = pairOf(kind.name());

    JsonNode comparison = comparisons.required(ids);

    assertThat(comparison.path("outcomes").findValuesAsText("runId"))
        .containsExactly(ids.split(",", -1));
    assertThat(comparison.at("/outcomes/0/state")).isEqualTo(run.path("state"));
    // Only clients from 0.2.0 on see the errors of a number.
    if (run.path("result").hasNonNull("testErrors")) {
      assertThat(comparison.at("/outcomes/0/testError"))
          .isEqualTo(run.at("/result/testErrors/error"));
    } else {
      assertThat(comparison.at("/outcomes/0/testAccuracy"))
          .isEqualTo(run.at("/result/testAccuracy"));
    }
    assertThat(comparison.path("differing")).isNotEmpty();
  }

  @Test
  void submitsAndFollowsARunAndPredicts() throws IOException {
    assertTrainsAndPredicts(cluster, seenRun(PICTURE_RUN).at("/view/runId").asText());
  }

  @Test
  void readsTrainsAndPredictsInTheEmbeddedMode() throws IOException {
    JsonNode run = client.run(embedded, "ReadCluster").path("runs").required(embeddedRun);

    assertThat(run.path("epochs")).hasSize(8);
    assertStreamedToTheEnd(run);
    assertTrainsAndPredicts(embedded, embeddedRun);
  }

  private static void assertTrainsAndPredicts(TestCluster where, String pictureRun)
      throws IOException {
    Path picture = TinyDataset.writeBar(folder.resolve("upright.png"), 7, 2, 3, 12);

    JsonNode own =
        client.run(
            where, "TrainAndPredict", TinyDataset.TABLE.name(), pictureRun, picture.toString());

    assertThat(own.at("/view/state").asText()).isEqualTo("SUCCEEDED");
    assertThat(own.path("epochs").findValuesAsText("epoch")).containsExactly("1", "2", "3");
    assertStreamedToTheEnd(own);
    assertThat(own.at("/row/classes/0/label").asText()).isEqualTo("lemon");
    assertThat(own.at("/picture/classes/0/label").asText()).isEqualTo("upright");
  }

  @Test
  void readsWhatCameWithVersion020(@TempDir Path data) throws IOException {
    assumeTrue(release.history().contains(Release.V0_2_0), "This client is older.");
    Path table = ModelToRecord.CLASSES.writeData(data, new Random(1));
    Files.writeString(table, "K100,Lyon,2021-03-04,5,no,\n", StandardOpenOption.APPEND);
    String priced = seenRun("number as the label").at("/view/runId").asText();

    JsonNode more = client.run(cluster, "ReadAssessments", table.toString(), priced);

    assertAssessed(more.path("assessments"));
    assertThat(more.path("encoders").findValuesAsText("name")).contains("resnet18", "minilm");
    assertThat(more.at("/preview/warnings").toString()).contains("One row has no class");
    assertThat(more.at("/preview/dataWarnings").findValuesAsText("code")).isNotEmpty();
    assertThat(more.at("/number/number/low").asDouble())
        .isLessThan(more.at("/number/number/high").asDouble());
    assertThat(more.at("/number/unfamiliarCells/0/column").asText()).isEqualTo("area");
    for (String kind : List.of("MLP on a table", "hashed texts", "CNN on pictures")) {
      // By its id: another test may have stored the same items under another name first.
      JsonNode id = seenRun(kind).at("/view/datasetId");
      assertThat(
              seen.path("datasets")
                  .valueStream()
                  .filter(dataset -> dataset.at("/view/id").equals(id))
                  .flatMap(
                      dataset ->
                          dataset
                              .at("/defaults/recommended/choice/codedReasons")
                              .findValuesAsText("code")
                              .stream()))
          .as(kind)
          .isNotEmpty();
    }
  }

  @Test
  void readsWhatCameWithVersion030(@TempDir Path data) throws IOException {
    assumeTrue(release.history().contains(Release.V0_3_0), "This client is older.");
    Path table = ModelToRecord.TAGS.writeData(data, new Random(release.version.hashCode()));
    String name = "changed-by-" + release.version.replace('.', '-');
    String[] add = {"dataset", "add", table.toString(), "--name", name, "--predict", "tags"};
    assertThat(cluster.trainyard(add).exitCode()).isZero();
    String earlier = seenRun("MLP on a table").at("/view/runId").asText();
    String later = seenRun("chosen by the master").at("/view/runId").asText();

    JsonNode more = client.run(cluster, "ChangeAndCompare", name, later, earlier);

    assertThat(more.at("/version/version/number").asInt()).isEqualTo(2);
    assertThat(more.at("/versions/datasets")).hasSize(2);
    assertThat(more.at("/improvement/sinceRunId").asText()).isEqualTo(earlier);
    assertThat(more.at("/improvement/sharedItems").asInt()).isPositive();
    assertThat(more.at("/encoders/forecasters").findValuesAsText("name")).contains("chronos-2");
    assertThat(seenRun("forecast").at("/view/result/estimate/span")).isNotEmpty();
    assertThat(seenRun("tags as the label").at("/view/predictsTags").asBoolean()).isTrue();
  }

  @Test
  void readsWhatCameWithVersion040(@TempDir Path data) throws IOException {
    assumeTrue(release.history().contains(Release.V0_4_0), "This client is older.");
    String pictures = seenRun(PICTURE_RUN).at("/view/runId").asText();
    String forecast = seenRun("forecast").at("/view/runId").asText();
    Path sales = TinyDataset.SALES.content().write(data);

    JsonNode more = client.run(cluster, "ListItemsAndTotals", pictures, forecast, sales.toString());

    assertThat(more.at("/items/items").findValuesAsText("label")).containsExactly("flat", "flat");
    assertThat(more.at("/labels/items")).hasSize(more.at("/labels/total").asInt());
    assertThat(more.at("/labels/items").findValuesAsText("answer")).contains("flat", "upright");
    assertThat(more.at("/versions/datasets/0/allowedChanges/additions").asBoolean()).isTrue();
    assertThat(more.at("/forecast/predictions").findValuesAsText("item"))
        .containsExactly("2025-02-01 2025-02-14");
    assertThat(more.at("/forecast/predictions/0/number/value").asDouble()).isBetween(2200., 3000.);
  }

  @Test
  void readsWhatCameWithVersion050() {
    assumeTrue(release.history().contains(Release.V0_5_0), "This client is older.");
    String pictures = seenRun(PICTURE_RUN).at("/view/runId").asText();

    JsonNode more = client.run(cluster, "ReadMonitoring", pictures);

    assertThat(more.at("/computers/computers/0/name").asText()).isNotBlank();
    assertThat(more.at("/events/events").isArray()).isTrue();
    assertThat(more.at("/timeline/lanes").isArray()).isTrue();
    assertThat(more.at("/storage/modelBytes").asLong()).isPositive();
  }

  @Test
  void readsWhatCameWithVersion060() {
    assumeTrue(release.history().contains(Release.V0_6_0), "This client is older.");
    String pictures = seenRun(PICTURE_RUN).at("/view/runId").asText();

    JsonNode more = client.run(cluster, "ReadNetworkAndPeople", pictures);

    assertThat(more.at("/network/layers")).isNotEmpty();
    assertThat(more.at("/filters/layers")).isNotEmpty();
    assertThat(more.at("/me/role").asText()).isEqualToIgnoringCase("admin");
    assertThat(more.at("/people/people").isArray()).isTrue();
    assertThat(seenRun("boxes").at("/view/predictsBoxes").asBoolean()).isTrue();
  }

  private static void assertAssessed(JsonNode assessments) {
    for (String run : RUN_IDS.values()) {
      JsonNode result = seen.path("runs").path(run).at("/view/result");
      if (result.has("modelId")) {
        JsonNode assessment = assessments.required(result.path("modelId").asText());
        assertThat(assessment.at("/estimate/items").asInt()).isPositive();
        assertThat(assessment.path("estimate")).isEqualTo(result.path("estimate"));
      }
    }
    assertThat(assessments.findValues("findings").stream().flatMap(JsonNode::valueStream))
        .isNotEmpty()
        .allMatch(
            finding -> finding.hasNonNull("code") && finding.at("/remedy/action").isTextual());
  }

  private static JsonNode seenRun(String kind) {
    assumeTrue(RUN_IDS.containsKey(kind), "The run needs weights, which cannot be fetched.");
    return seen.path("runs").required(String.valueOf(RUN_IDS.get(kind)));
  }
}
