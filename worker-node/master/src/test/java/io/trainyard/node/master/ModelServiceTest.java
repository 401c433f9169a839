package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.RunViews;
import io.trainyard.node.testing.SampleRecords;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelServiceTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final RunScenario scenario = journal.scenario;
  private final List<String> copied = new ArrayList<>();
  private final ModelService service =
      new ModelService(
          journal,
          (id, out) -> copied.add(id),
          deleted -> {},
          new ModelService.OnnxWriter() {
            @Override
            public void write(String model, @Nullable Double threshold, OutputStream out) {
              copied.add("onnx of " + model + (threshold == null ? "" : " from " + threshold));
            }

            @Override
            public boolean writeWithEncoder(String model, OutputStream out) {
              return copied.add("encoder and " + model);
            }

            @Override
            public boolean writeWithoutItems(String model, OutputStream out) {
              return copied.add("copy of " + model);
            }
          },
          (run, threshold) -> Estimate.ofAccuracy(threshold, 0.5, 100, 100));

  @BeforeEach
  void models() {
    Owner one = scenario.worker("worker-1");
    scenario.running("run-a", one).then(new Succeeded("run-a", 1, one, result("feed0001")));
    scenario.running("run-b", one).then(new Succeeded("run-b", 1, one, result("feed0002")));
  }

  @Test
  void findsAModelByRunIdLabelModelIdOrPrefix() throws IOException {
    service.label("run-a", "production");

    for (String reference : List.of("run-a", "production", "feed0001")) {
      assertThat(service.find(reference).id()).isEqualTo("feed0001");
    }
    assertThat(service.find("feed0002").runId()).isEqualTo("run-b");
    service.copyTo("production", OutputStream.nullOutputStream());
    service.writeOnnx("production", OutputStream.nullOutputStream());
    assertThat(copied).containsExactly("feed0001", "onnx of feed0001");

    assertRefused(() -> service.find("run-"), ErrorCode.INVALID_REQUEST, "several");
    assertRefused(() -> service.find("feed"), ErrorCode.INVALID_REQUEST, "several");
    assertRefused(() -> service.find("f"), ErrorCode.MODEL_NOT_FOUND, "\"f\"");
    assertRefused(() -> service.find("x\u001b[2J"), ErrorCode.MODEL_NOT_FOUND, "x?[2J");
  }

  @Test
  void onlyAModelOfTwoClassesKeepsAThreshold() throws IOException {
    Owner owner = scenario.worker("worker-2");
    List<List<Integer>> confusion = List.of(List.of(4, 1), List.of(0, 5));
    PhaseTimes times = new PhaseTimes(0, 1, 0, 0, 0);
    RunResult two =
        SampleRecords.runResult("feed0003", 1, 1, 1, 1, 0.1, 0.9, 0.9, 0.2, confusion, 1, times);
    scenario.running("run-c", owner).then(new Succeeded("run-c", 1, owner, two));

    assertThat(service.setThreshold("run-c", new Threshold(0.3)).threshold()).isEqualTo(0.3);
    service.writeOnnx("run-c", OutputStream.nullOutputStream());

    assertThat(copied).containsExactly("onnx of feed0003 from 0.3");
    assertThat(listedAccuracy()).isEqualTo(0.3);
    scenario.then(Annotated.ofThreshold("run-c", 0.2));
    service.measureThresholds();
    assertThat(listedAccuracy()).as("of a threshold that an older version stored").isEqualTo(0.2);
    assertThat(service.setThreshold("run-c", new Threshold(Threshold.EVEN)).threshold()).isNull();
    assertThat(listedAccuracy()).isEqualTo(0.9);
    assertRefused(
        () -> service.setThreshold("run-a", new Threshold(0.3)),
        ErrorCode.INVALID_REQUEST,
        "two classes");
    assertRefused(
        () -> service.setThreshold("run-c", new Threshold(1)),
        ErrorCode.INVALID_REQUEST,
        "below 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aModelHasTreesOnlyIfTheyGrew(boolean grew) {
    Owner owner = scenario.worker("worker-2");
    Hyperparameters asked = new Hyperparameters(1, 8, 0.01, 1, Map.of("trees", true));
    RunResult result = result("feed0003");
    Assessment assessment =
        Assessment.of(result, List.of())
            .withFindings(
                grew ? List.of() : List.of(FindingCode.WITHOUT_TREES.with(Remedy.inspect())));
    scenario
        .then(
            Submitted.of(
                "run-c", TrainingSpec.of(ModelType.MLP, "table", asked, null, List.of()), "hash"))
        .opened("run-c", 1)
        .then(new Claimed("run-c", 1, owner))
        .then(new Started("run-c", 1, owner, 0, RunScenario.START, RunScenario.START))
        .then(new Succeeded("run-c", 1, owner, result.withAssessment(assessment)));

    assertThat(service.find("run-c").hyperparameters().trees()).isEqualTo(grew);
  }

  @Test
  void findsAModelByTheNameOfItsRunUnlessTwoShareIt() {
    scenario.submitted("waits");
    for (String run : List.of("run-a", "waits")) {
      scenario.then(new Annotated(run, "first try", null, null, null, null, null, null));
    }
    assertThat(service.find("first try").runId()).isEqualTo("run-a");

    scenario.then(new Annotated("run-b", "first try", null, null, null, null, null, null));
    assertRefused(
        () -> service.find("first try"),
        ErrorCode.INVALID_REQUEST,
        "2 runs are called \"first try\", such as run-");
  }

  @Test
  void labelMovesToAnotherModel() {
    service.label("run-a", "production");
    ModelView moved = service.label("run-b", "production");

    assertThat(moved.labels()).containsExactly("production");
    assertThat(service.list(Integer.MAX_VALUE, 0).models())
        .extracting(ModelView::runId, ModelView::labels)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple("run-a", List.of()),
            org.assertj.core.groups.Tuple.tuple("run-b", List.of("production")));

    assertThat(service.unlabel("production", "production").labels()).isEmpty();
    assertRefused(() -> service.find("production"), ErrorCode.MODEL_NOT_FOUND, "production");
  }

  @Test
  void listsPagesWithTheNumberOfAllModels() {
    List<ModelView> all = service.list(Integer.MAX_VALUE, 0).models();

    assertThat(all).hasSize(2);
    assertThat(service.list(1, 0)).isEqualTo(new ModelList(all.subList(0, 1), 2));
    assertThat(service.list(5, 1)).isEqualTo(new ModelList(all.subList(1, 2), 2));
    assertThat(service.list(5, 2)).isEqualTo(new ModelList(List.of(), 2));
  }

  @Test
  void removingAMissingLabelAppendsNothing() {
    int events = journal.appended.size();

    assertThat(service.unlabel("run-a", "production").labels()).isEmpty();

    assertThat(journal.appended).hasSize(events);
  }

  @Test
  void invalidLabelsAreRefused() {
    for (String label :
        List.of("", "last", "Production", "a b", "9", "-x", "a".repeat(64), "a\nb", "../x")) {
      assertRefused(() -> service.label("run-a", label), ErrorCode.INVALID_REQUEST, "label");
    }
  }

  @Test
  void labelledModelCannotBeRemoved() {
    service.label("run-a", "production");

    assertRefused(() -> service.remove("run-a"), ErrorCode.IN_USE, "labelled production");
    assertThat(
            catchThrowableOfType(TrainyardException.class, () -> service.remove("run-a"))
                .problem()
                .codedReason())
        .isEqualTo(CodedReason.of(ReasonCode.MODEL_LABELLED, "production"));
    assertThat(scenario.run("run-a").hasModel()).isTrue();

    service.unlabel("run-a", "production");
    service.remove("run-a");
    assertThat(journal.appended).contains(new ModelRemoved("run-a", "feed0001"));
  }

  @Test
  void runWithoutAModelCannotBeLabelled() {
    scenario.submitted("waits");

    assertRefused(() -> service.label("waits", "production"), ErrorCode.MODEL_NOT_FOUND, "QUEUED");
    service.remove("run-b");
    assertRefused(() -> service.find("run-b"), ErrorCode.MODEL_NOT_FOUND, "was removed");
  }

  private static void assertRefused(ThrowingCallable call, ErrorCode code, String text) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContaining(text);
  }

  private static RunResult result(String modelId) {
    RunResult some = RunScenario.result();
    return SampleRecords.runResult(
        modelId,
        some.modelBytes(),
        some.parameters(),
        some.epochs(),
        some.lastIteration(),
        some.trainLoss(),
        some.validationAccuracy(),
        some.testAccuracy(),
        some.testLoss(),
        some.confusion(),
        some.imagesPerSecond(),
        some.seconds());
  }

  private double listedAccuracy() {
    Estimate ofModel = Objects.requireNonNull(service.find("run-c").estimate());
    RunView run = RunViews.of(journal.registry().find("run-c").orElseThrow(), null, null);
    assertThat(Objects.requireNonNull(run.result()).estimate()).isEqualTo(ofModel);
    assertThat(ofModel.value()).as("the released field").isEqualTo(0.9);
    return ofModel.current().value();
  }
}
