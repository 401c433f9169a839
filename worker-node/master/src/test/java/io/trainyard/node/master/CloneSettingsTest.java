package io.trainyard.node.master;

import static io.trainyard.contract.run.ModelType.CNN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.choice.FreeComputers;
import io.trainyard.node.run.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which settings a clone keeps, and which the master chooses again. */
class CloneSettingsTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final FakeResources cluster = new FakeResources();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, cluster.settings(), new ManualTimer());

  @BeforeEach
  void storeColourPictures() {
    datasets.itemShape = List.of(24, 24, 3);
    Stream.of("badges", "arrows", "flags").forEach(name -> datasets.idByName.put(name, name));
  }

  @Test
  void mirroringIsChosenAgainForArrows() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges','layers':'conv 8, batchnorm, globalmaxpool'}");

    Run clone = cloneOf(parent, "{'dataset':'arrows'}");

    assertThat(settings(parent).additional()).containsEntry("mirror", true);
    assertThat(settings(clone)).isEqualTo(withoutMirroring(parent));
    assertThat(choice(clone).reason())
        .contains("Mirror: off instead of on.", "their direction may matter");
    assertThat(RunFacts.choice(choice(clone), Sentences.forWindow(Locale.GERMAN)))
        .contains("Spiegeln: aus statt an");
    assertThat(settings(cloneOf(clone, "{'dataset':'flags'}"))).isEqualTo(settings(parent));
  }

  @Test
  void givenMirroringStaysThroughClonesAndRetriesWithAWarningForArrows() throws IOException {
    Run first = cloneOf(submit(CNN, "{'dataset':'badges'}"), "{'mirror':true}");
    journal.scenario.then(new CancelRequested(first.id(), null, null));
    Run retried = submissions.retry(first.id(), null, null);

    Run clone = cloneOf(retried, "{'dataset':'arrows'}");

    assertThat(settings(clone).additional()).containsEntry("mirror", true);
    assertThat(choice(clone).codedReasons()).containsExactly(SettingNote.MIRROR_KEPT.reason());
    assertThat(cloneOf(retried, "{'dataset':'flags'}").spec().training().choice()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ",'epochs':30",
        ",'mirror':false",
        ",'layers':'auto','batchSize':8",
        ",'optimizer':'sgd'"
      })
  void onOtherDataACloneIsANewRunWithTheGivenSettings(String given) throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges'" + given + "}");
    datasets.trainingItems = 20_000;

    assertThat(settings(cloneOf(parent, "{'dataset':'flags'}")))
        .isEqualTo(settings(submit(CNN, "{'dataset':'flags'" + given + "}")))
        .isNotEqualTo(settings(parent));
  }

  @Test
  void aGivenRateStaysAlthoughItWasTheDefault() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges','learningRate':0.007}");

    assertThat(settings(cloneOf(parent, "{'optimizer':'sgd'}")).learningRate()).isEqualTo(0.007);
  }

  @Test
  void onTheSameDataOnlyTheChangeDiffers() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges'}");

    Run clone = cloneOf(parent, "{'dataset':'badges','epochs':3}");

    assertThat(settings(clone)).isEqualTo(settings(parent).withEpochs(3));
    assertThat(clone.spec().training().choice()).isNull();
  }

  @Test
  void aLaterVersionKeepsTheSettingsSoThatTheRunsAreComparable() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges'}");
    addVersion("more", 5_000);

    Run clone = cloneOf(parent, "{'dataset':'badges@2'}");

    assertThat(settings(clone)).isEqualTo(settings(parent));
    assertThat(clone.spec().training().choice()).isNull();
  }

  @Test
  void aLaterVersionWithArrowsIsNotMirrored() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges'}");
    addVersion("arrows", 1_000);

    assertThat(settings(cloneOf(parent, "{'dataset':'badges@2'}")))
        .isEqualTo(withoutMirroring(parent))
        .isNotEqualTo(settings(parent));
  }

  private void addVersion(String id, long trainingItems) throws IOException {
    datasets.idByName.put("badges", "first");
    DatasetView first = datasets.find("badges");
    var changes = new VersionChanges(1, 0, 0, 0, 0, Map.of(), null);
    ObjectNode second = (ObjectNode) Json.tree(Json.bytes(first));
    second
        .put("id", id)
        .put("trainingItems", trainingItems)
        .put("storedAt", "2999-01-01T00:00:00Z");
    second.putPOJO("version", new VersionInfo(2, first.id(), changes, null));
    datasets.versions = List.of(Json.read(Json.bytes(second), DatasetView.class), first);
  }

  @Test
  void aCloneKeepsTheEncoderThatWasChosen() throws IOException {
    datasets.itemShape = List.of(64, 64, 3);
    datasets.itemsInManifest = 300;
    Run parent = submit(null, "{'dataset':'badges'}");
    datasets.itemShape = List.of(28, 28, 1);

    assertThat(settings(cloneOf(parent, "{'dataset':'flags'}")).additional())
        .containsEntry("encoder", "dinov2-small")
        .isEqualTo(settings(parent).additional());
  }

  @Test
  void inAReleasedRunWhatDiffersFromTheDefaultsCountsAsGiven() throws IOException {
    String given = ",'layers':'lenet-5','epochs':4,'weightDecay':0.2}";
    Run parent = released(submit(CNN, "{'dataset':'badges'" + given).training());

    assertThat(settings(cloneOf(parent, "{'dataset':'arrows','optimizer':'sgd'}")))
        .isEqualTo(settings(submit(CNN, "{'dataset':'arrows','optimizer':'sgd'" + given)));
  }

  @Test
  void aReleasedRunWithoutItsDatasetKeepsAllAndWarns() throws IOException {
    Run parent = released(submit(CNN, "{'dataset':'badges'}").training());
    datasets.idByName.remove("badges");

    Run clone = cloneOf(parent, "{'dataset':'arrows'}");

    assertThat(settings(clone)).isEqualTo(settings(parent));
    assertThat(choice(clone).codedReasons()).containsExactly(SettingNote.MIRROR_KEPT.reason());
  }

  @Test
  void mirroringBringsAveragingUnlessItIsSwitchedOff() throws IOException {
    Run usual = submit(CNN, "{'dataset':'badges'}");
    Run off = submit(CNN, "{'dataset':'badges','mirrorAveraging':false}");
    Run unmirrored = cloneOf(usual, "{'mirror':false}");

    assertThat(
            List.of(
                usual,
                cloneOf(unmirrored, "{'mirror':true}"),
                cloneOf(off, "{'mirrorAveraging':true}")))
        .allSatisfy(run -> assertThat(settings(run).additional()).containsKey("averagedAnswers"));
    assertThat(List.of(off, unmirrored, cloneOf(off, "{'dataset':'flags'}")))
        .noneMatch(run -> settings(run).additional().containsKey("averagedAnswers"));
  }

  @Test
  void aReleasedRunThatMirrorsAveragesInItsCloneAndNotInItsRetry() throws IOException {
    var stored = new Hyperparameters(1, 8, 0.01, 1, Map.of("mirror", true));
    Run parent = released(TrainingSpec.of(CNN, "badges", stored, null, List.of()));
    journal.scenario.then(new CancelRequested(parent.id(), null, null));

    Run clone = cloneOf(parent, "{}");

    assertThat(settings(clone).additional()).containsEntry("averagedAnswers", true);
    assertThat(choice(clone).codedReasons()).containsExactly(SettingNote.AVERAGING_BEGINS.reason());
    assertThat(settings(submissions.retry(parent.id(), null, null))).isEqualTo(stored);
  }

  @Test
  void aWarningEndsWithItsCause() throws IOException {
    Run parent = submit(ModelType.MLP, "{'optimizer':'adamw'}");

    assertThat(choice(parent).reason()).startsWith("Warning: The optimizer adamw has no effect");
    assertThat(cloneOf(parent, "{'weightDecay':0.1}").spec().training().choice()).isNull();
  }

  @Test
  void previewsAndAFreshCloneGetTheEpochsOfANewRunOnManyComputers() throws IOException {
    datasets.trainingItems = 40_000;
    Run parent = submit(CNN, "{'dataset':'badges'}");
    Run given = submit(CNN, "{'dataset':'badges','epochs':3}");
    cluster.free = new FreeComputers(Collections.nCopies(10, 2), 1000);
    Hyperparameters shared = settings(submit(CNN, "{'dataset':'flags'}"));

    Run clone = cloneOf(parent, "{'dataset':'flags'}");

    assertThat(shared.epochs()).isGreaterThan(settings(parent).epochs());
    assertThat(submissions.preview(CNN, TaskRequest.ofDataset("flags")).hyperparameters())
        .isEqualTo(shared);
    assertThat(
            submissions
                .previewClone(parent.id(), CloneRequest.ofDataset("flags", null))
                .hyperparameters())
        .isEqualTo(shared);
    assertThat(settings(clone)).isEqualTo(shared);
    assertThat(choice(clone).reason()).contains(shared.epochs() + " epochs instead of");
    assertThat(settings(cloneOf(parent, "{'seed':42}")).epochs())
        .isEqualTo(settings(parent).epochs());
    assertThat(settings(cloneOf(given, "{'dataset':'flags'}")).epochs()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'optimizer':'sgd'", "'optimizer':'adamw'", "'epochs':200"})
  void namesTheDefaultsThatFollowFromAnotherSetting(String given) throws IOException {
    Map<String, Object> usual = settings(submit(CNN, "{'dataset':'badges'}")).additional();
    Map<String, Object> changed =
        new HashMap<>(settings(submit(CNN, "{'dataset':'badges'," + given + "}")).additional());
    changed.entrySet().removeAll(usual.entrySet());
    changed.remove("optimizer");

    assertThat(Objects.requireNonNull(submissions.defaults("badges").rules()).dependent())
        .containsAll(changed.keySet())
        .doesNotContain("optimizer", "layers");
  }

  @Test
  void aCloneChoosesItsNetworkForAnotherTimeAndDropsTheTimeForEpochsOrAnEncoder()
      throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges','epochs':3}");
    Run best = submit(CNN, "{'dataset':'badges','time':'best'}");

    assertThat(settings(cloneOf(parent, "{'time':'best'}"))).isEqualTo(settings(best));
    assertThat(settings(cloneOf(best, "{}"))).isEqualTo(settings(best));
    assertThat(settings(cloneOf(best, "{'time':'standard'}")))
        .isEqualTo(settings(submit(CNN, "{'dataset':'badges'}")));
    assertThat(choice(best).reason()).contains("not repeatable");
    for (String changes : List.of("{'epochs':3}", "{'model':'mlp','encoder':'resnet18'}")) {
      Run clone = cloneOf(best, changes);
      assertThat(settings(clone).additional()).doesNotContainKey("time");
      assertThat(String.valueOf(clone.spec().training().choice())).doesNotContain("not repeatable");
    }
  }

  @Test
  void epochsInPlaceOfATimeKeepTheFractionOfTheWarmupUnlessItWasGiven() throws IOException {
    Run timed = submit(CNN, "{'dataset':'badges','time':'20s'}");
    Run given = submit(CNN, "{'dataset':'badges','time':'20s','warmupEpochs':2}");

    assertThat(settings(cloneOf(timed, "{'epochs':3}")).additional())
        .containsEntry("warmupEpochs", 0.3)
        .containsEntry("layers", settings(timed).additional().get("layers"));
    assertThat(settings(cloneOf(given, "{'epochs':3}")).additional())
        .containsEntry("warmupEpochs", 2.0);
    assertThat(settings(cloneOf(timed, "{'epochs':1000}")).additional())
        .containsEntry("warmupEpochs", 10.0);
  }

  @Test
  void theStandardTimeKeepsGivenEpochs() throws IOException {
    Run parent = submit(CNN, "{'dataset':'badges','epochs':3}");

    Run clone = cloneOf(parent, "{'time':'standard'}");

    assertThat(settings(clone)).isEqualTo(settings(parent));
    assertThat(String.valueOf(clone.spec().training().choice())).doesNotContain("Warning");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'time':'30m'", "'adamwFactor':2", "'mirrorAveraging':false"})
  void anImportedRunKeepsItsNewerSettingsOnOtherData(String given) throws IOException {
    Run imported = released(submit(CNN, "{'dataset':'badges'," + given + "}").training());

    assertThat(settings(cloneOf(imported, "{'dataset':'flags'}")))
        .isEqualTo(settings(submit(CNN, "{'dataset':'flags'," + given + "}")));
  }

  private static Hyperparameters withoutMirroring(Run run) {
    Hyperparameters rest = settings(run).without(HyperparameterCatalog.MIRROR);
    return TaskRequest.DEFAULTS.toSpec(CNN, rest).hyperparameters();
  }

  private Run released(TrainingSpec spec) {
    return journal.scenario.then(Submitted.of("old", spec, "hash")).run("old");
  }

  private Run submit(@Nullable ModelType model, String request) throws IOException {
    String id = submissions.submit(model, read(request, TaskRequest.class), null).runId();
    return journal.scenario.run(id);
  }

  private Run cloneOf(Run parent, String changes) throws IOException {
    return submissions.cloneRun(parent.id(), read(changes, CloneRequest.class), null);
  }

  private static <T> T read(String json, Class<T> type) throws IOException {
    return Json.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
  }

  private static Hyperparameters settings(Run run) {
    return run.spec().training().hyperparameters();
  }

  private static ModelChoice choice(Run run) {
    return Objects.requireNonNull(run.spec().training().choice());
  }
}
