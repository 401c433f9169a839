package io.trainyard.node.master.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.SettingChange;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.engine.assessment.StoredPredictions.Entry;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.run.RunScenario;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImprovementFinderTest {
  private static final int ITEMS = 30;

  private final RunScenario scenario = new RunScenario();
  private final Owner owner = scenario.worker("worker-1");
  private final Map<String, DatasetManifest> manifests = new HashMap<>();
  private final Map<String, byte[]> blobs = new HashMap<>();

  /** Version 2 merges the classes 0 and 1 and reverses the items; version 3 swaps the classes. */
  ImprovementFinderTest() {
    ByteBuffer reversed = ByteBuffer.allocate(ITEMS * Integer.BYTES);
    IntStream.range(0, ITEMS).forEach(at -> reversed.putInt(ITEMS - 1 - at));
    blobs.put("reversed", reversed.array());
    manifests.put("v1", manifest(3, null));
    manifests.put("v2", manifest(2, version(2, List.of(0, 0, 1))));
    manifests.put("v3", manifest(2, version(3, List.of(1, 0))));
    manifests.put("other", manifest(3, null));
  }

  @Test
  void followsItemsAndClassesThroughAVersionWithoutAModel() throws IOException {
    // It confuses only the classes that are merged later.
    train("first", "v1", null, answers(at -> at / 10, at -> at < 20 ? 0 : 2));
    train("third", "v3", "first", answers(at -> at < 10 ? 0 : 1, at -> at < 9 ? 0 : 1));

    Improvement found = find("third", null);

    assertThat(found.sinceRunId()).isEqualTo("first");
    assertThat(found.before()).isEqualTo(ScoreMetric.ACCURACY.of(1));
    assertThat(List.of(found.fixed(), found.broken())).containsExactly(0, 1);
    assertThat(found.caveats()).containsExactly(Improvement.CLASSES_MERGED);
  }

  @Test
  void comparesDetectorsByTheirBoxesUnlessOneHasNone() throws IOException {
    train("old", "v1", null, answers(at -> 0, at -> 0));
    train("first", "v1", null, boxes(at -> at < 10 ? 2 : 1));
    train("second", "v2", "first", boxes(at -> at < 20 ? 0 : 1));

    Improvement found = find("second", null);

    assertThat(found.scoreMetric()).isEqualTo(ScoreMetric.MAP50);
    assertThat(found.before()).isEqualTo(ScoreMetric.ACCURACY.of(1));
    assertUnknown(find("second", "old"), Improvement.NO_ANSWERS);
  }

  /** Each picture has one object, which is found. */
  private static StoredPredictions boxes(IntUnaryOperator classOf) {
    List<Entry> answers = new ArrayList<>();
    for (int at = 0; at < ITEMS; at++) {
      double index = classOf.applyAsInt(at);
      List<Double> label = List.of(0.0, 0.0, 1.0, 1.0, index + 1, 0.0, 0.0, 0.5, 0.5);
      answers.add(new Entry(at, at, label, List.of(index, 0.9, 0.0, 0.0, 0.5, 0.5), null));
    }
    return new StoredPredictions(ScoreMetric.MAP50, answers);
  }

  @Test
  void prefersAnAncestorToTheNewestRunOfTheNearestVersion() throws IOException {
    train("first", "v1", null, null);
    train("older", "v2", null, null);
    train("newer", "v2", null, null);
    train("late", "v1", null, null);
    train("child", "v3", "first", null);
    train("grandchild", "v3", "child", null);
    train("orphan", "v3", null, null);

    assertThat(find("grandchild", null).sinceRunId()).isEqualTo("first");
    assertThat(find("orphan", null).sinceRunId()).isEqualTo("newer");
  }

  @Test
  void saysWhyItCannotCompare() throws IOException {
    train("first", "v1", null, null);
    train("foreign", "other", null, null);
    train("second", "v2", "foreign", answers(at -> 0, at -> 0));

    assertUnknown(find("first", null), Improvement.NO_EARLIER_MODEL);
    assertUnknown(find("second", null), Improvement.NO_ANSWERS);
    assertUnknown(find("second", "foreign"), Improvement.OTHER_DATASET);
    assertUnknown(find("first", "second"), Improvement.OTHER_DATASET);
    assertThat(List.of(find("first", null), find("second", null), find("second", "foreign")))
        .extracting(it -> Objects.requireNonNull(it.relevance()).sameData())
        .containsExactly(false, true, false);
    manifests.remove("v1");
    assertUnknown(find("second", "first"), Improvement.OTHER_DATASET);
    manifests.remove("v2");
    assertUnknown(find("second", null), Improvement.NO_EARLIER_MODEL);
  }

  @Test
  void namesNewClassesAndOtherSettings() throws IOException {
    manifests.put("v2", manifest(4, version(2, List.of(0, 1, 2))));
    train("first", "v1", null, answers(at -> 0, at -> 0));
    train("longer", "v2", null, answers(at -> 0, at -> 0));

    assertThat(find("longer", null).caveats())
        .containsExactly(Improvement.CLASSES_ADDED, Improvement.OTHER_SETTINGS);
    assertThat(find("first", "first").outcome()).isEqualTo(Improvement.WITHIN_NOISE);
  }

  @Test
  void aCloneIsComparedWithItsParentOnTheSameDataset() throws IOException {
    train("first", "v1", null, answers(at -> at / 10, at -> 0));
    train("longer", "v1", "first", answers(at -> at / 10, at -> at / 10));

    RunChanges.Effect effect = effect("longer");

    assertThat(effect.settings())
        .extracting(SettingChange::key, SettingChange::after)
        .containsExactly(tuple("epochs", "99"));
    assertThat(Objects.requireNonNull(effect.improvement()).outcome())
        .isEqualTo(Improvement.BETTER);
    assertThat(ImprovementSentences.PLAIN.evidence(effect))
        .startsWith("20 answers became right")
        .doesNotContain("settings");
    assertThat(changes("first").effect()).isNull();
  }

  @Test
  void aNewerVersionOfTheSameNameIsAChangeOfTheData() throws IOException {
    train("first", "v1", null, null);
    train("second", "v2", "first", null);

    assertThat(effect("second").settings())
        .containsExactly(new SettingChange("dataset", "photos@1", "photos@2"));
  }

  @Test
  void aParentWithoutAModelLeavesOnlyTheValidationScores() throws IOException {
    scenario
        .then(JournalEvent.Submitted.of("first", RunScenario.spec().withDataset("v1"), "hash"))
        .then(new JournalEvent.AttemptOpened("first", 1, "worker-1", "v1", null))
        .claimed("first", owner)
        .then(
            new JournalEvent.CheckpointSaved(
                "first", 1, owner, new Checkpoint("c", 1, 1, 5, 0.1, null, null)))
        .then(new JournalEvent.Failed("first", 1, owner, RunError.of("DIVERGED", "why"), 6));
    train("longer", "v1", "first", answers(at -> 0, at -> 0));

    assertThat(ImprovementSentences.PLAIN.evidence(effect("longer")))
        .isEqualTo(
            "one of the two runs has no model to test. On the validation items, the accuracy went from 10.00 % to 90.00 %.");
  }

  @Test
  void aRunThatFollowsTheAdviceToTrainIsComparedWithItsAdviser() throws IOException {
    Hyperparameters usual = RunScenario.spec().training().hyperparameters();
    Hyperparameters advised = usual.with(HyperparameterCatalog.ENCODER, "minilm");
    Finding advice =
        FindingCode.WEAKER_MODEL.with(Remedy.trainWithEncoder("v1", "minilm"), "minilm");
    RunResult plain = RunScenario.result();
    train("before", "v1", null, advised, plain);
    train(
        "adviser",
        "v1",
        null,
        usual,
        plain.withAssessment(Assessment.of(plain, List.of()).withFindings(List.of(advice))));
    train("deaf", "v1", null, usual.withEpochs(7), plain);
    train("elsewhere", "other", null, advised, plain);
    train("follower", "v1", null, advised, plain);

    List<SettingChange> change = List.of(new SettingChange("encoder", "none", "minilm"));
    assertThat(changes("adviser").advice())
        .containsExactly(new RunChanges.Advice("WEAKER_MODEL", change));
    assertThat(effect("follower").sinceRunId()).isEqualTo("adviser");
    assertThat(effect("follower").settings()).isEqualTo(change);
    for (String unrelated : List.of("before", "deaf", "elsewhere")) {
      assertThat(changes(unrelated).effect()).as(unrelated).isNull();
    }
  }

  private RunChanges changes(String run) throws IOException {
    return new ChangeFinder(finder()).find(scenario.registry(), scenario.run(run));
  }

  private RunChanges.Effect effect(String run) throws IOException {
    return Objects.requireNonNull(changes(run).effect());
  }

  private static void assertUnknown(Improvement found, String caveat) {
    assertThat(found.outcome()).isEqualTo(Improvement.UNKNOWN);
    assertThat(found.caveats()).containsExactly(caveat);
  }

  private Improvement find(String model, @Nullable String since) throws IOException {
    return finder().find(scenario.registry(), model, since);
  }

  private ImprovementFinder finder() {
    StoredFiles answers =
        (id, out) -> {
          out.write(blob(id));
          return true;
        };
    return new ImprovementFinder(answers, id -> VersionChain.find(id, this::stored, this::blob));
  }

  private byte[] blob(String id) {
    return Objects.requireNonNull(blobs.get(id));
  }

  private DatasetManifest stored(String id) {
    return Optional.ofNullable(manifests.get(id))
        .orElseThrow(() -> new TrainyardException(ErrorCode.DATASET_NOT_FOUND, id));
  }

  @Test
  void noiseAddsNothingToAVerdictThatKnowsOfTheChangedData() throws IOException {
    ObjectNode result =
        (ObjectNode) Json.tree(Json.bytes(RunScenario.result().withAnswers("first")));
    ObjectNode verdict = result.putObject("estimate").put("metric", "accuracy").put("items", ITEMS);
    for (ObjectNode score : List.of(verdict, verdict.putObject("changed"))) {
      score.put("value", 0.9).put("low", 0.8).put("high", 1.0).put("baseline", 0.5);
    }
    train("first", "v1", null, answers(at -> at / 10, at -> at / 10));
    train("poor", "v1", null, answers(at -> at / 10, at -> 0));
    train(
        "warned",
        "v1",
        null,
        RunScenario.spec().training().hyperparameters(),
        Json.read(Json.bytes(result), RunResult.class));

    assertThat(List.of(find("warned", "first"), find("warned", "poor"), find("first", "warned")))
        .extracting(it -> Objects.requireNonNull(it.relevance()).addsToVerdict())
        .containsExactly(false, true, true);
  }

  private void train(
      String id, String dataset, @Nullable String parent, @Nullable StoredPredictions answers)
      throws IOException {
    if (answers != null) {
      blobs.put(id, answers.bytes());
    }
    Hyperparameters usual = RunScenario.spec().training().hyperparameters();
    train(
        id,
        dataset,
        parent,
        id.equals("longer") ? usual.withEpochs(99) : usual,
        RunScenario.result().withAnswers(answers == null ? null : id));
  }

  private void train(
      String id,
      String dataset,
      @Nullable String parent,
      Hyperparameters settings,
      RunResult result) {
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "photos", settings, null, List.of());
    Lineage lineage = parent == null ? null : new Lineage(parent, Lineage.Kind.CLONE);
    scenario
        .then(new JournalEvent.Submitted(id, spec, "hash", lineage, null, null, null, null))
        .then(new JournalEvent.AttemptOpened(id, 1, "worker-1", dataset, null))
        .claimed(id, owner)
        .then(new JournalEvent.Succeeded(id, 1, owner, result));
  }

  private static StoredPredictions answers(IntUnaryOperator label, IntUnaryOperator answer) {
    return new StoredPredictions(
        ScoreMetric.ACCURACY,
        IntStream.range(0, ITEMS)
            .mapToObj(at ->
                new Entry(
                    at,
                    at,
                    List.of((double) label.applyAsInt(at)),
                    List.of((double) answer.applyAsInt(at)),
                    null))
            .toList());
  }

  private static StoredVersion version(int number, List<Integer> classMap) {
    VersionInfo info =
        new VersionInfo(
            number, "v" + (number - 1), new VersionChanges(0, 0, 0, 0, 0, Map.of(), null), null);
    return new StoredVersion(
        info,
        classMap,
        ITEMS,
        0,
        List.of("reversed"),
        List.of(),
        List.of(),
        new FoldBasis(ITEMS, 0, 0, List.of(), List.of()),
        null);
  }

  private static DatasetManifest manifest(int classes, @Nullable StoredVersion version) {
    DatasetSplit none = new DatasetSplit(0, List.of());
    return new DatasetManifest(
        "kind",
        List.of(1),
        classes,
        List.of(),
        false,
        null,
        null,
        new DatasetSplit(ITEMS, List.of()),
        none,
        none,
        null,
        null,
        null,
        null,
        null,
        version,
        null);
  }
}
