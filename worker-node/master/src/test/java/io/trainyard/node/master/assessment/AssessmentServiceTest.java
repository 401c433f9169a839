package io.trainyard.node.master.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.Split;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.node.master.predict.SmallModel;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.testing.SampleRecords;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssessmentServiceTest {

  private static final Finding FINDING =
      FindingCode.MORE_DATA_WOULD_HELP.with(Remedy.addData(), 100, 12);
  private static final RunResult RESULT =
      SampleRecords.runResult(
          "model",
          1,
          1,
          1,
          10,
          0.1,
          0.9,
          0.8,
          0.2,
          List.of(List.of(4, 0, 0), List.of(2, 2, 0), List.of(0, 0, 2)),
          1000,
          new PhaseTimes(0, 1, 0, 0, 0));

  private final RunScenario scenario = new RunScenario();
  private Supplier<List<String>> warnings = List::of;

  @Test
  void anOlderModelHasWhatItsConfusionMatrixTells() throws IOException {
    Assessment assessment =
        service(RESULT, SmallModel.file(1), AssessmentServiceTest::named).assessment("run", 12, 0);

    assertThat(Objects.requireNonNull(assessment.estimate()).sentence())
        .isEqualTo("Expect about 80 % right (49 to 95). Always guessing gives 40 %.");
    assertThat(assessment.classes())
        .contains(new ClassFigures("dog", 4, 2, 2, 1.0, 0.5, null, null, null));
    assertThat(assessment.mistakes()).isEqualTo(ItemPage.EMPTY);
  }

  @Test
  void theVerdictBeginsWithAWeakerModel() throws IOException {
    Finding weaker = new Finding("WEAKER_MODEL", List.of(), "It is weaker.", Remedy.inspect());
    RunResult result =
        RESULT.withAssessment(
            Assessment.of(RESULT, List.of()).withFindings(List.of(weaker, FINDING)));

    assertThat(
            service(result, SmallModel.file(1), AssessmentServiceTest::named)
                .assessment("run", 0, 0)
                .verdict())
        .isEqualTo("It is weaker. Expect about 80 % right (49 to 95). Always guessing gives 40 %.");
  }

  @Test
  void theVerdictBeginsWithColumnsThatGiveTheLabelAway(@TempDir Path folder) throws IOException {
    warnings =
        () ->
            List.of(
                ImportNote.SPLIT_BY_ORDER.sentence(),
                ImportNote.LABEL_GIVEN_AWAY.sentence("bill", "7", "dog", "bill=left-out"),
                ImportNote.LABEL_DETERMINED.sentence("a, b", "a=left-out --column b=left-out"));

    Assessment assessment = assessed(folder, AssessmentServiceTest::named).assessment("run", 0, 0);

    assertThat(assessment.verdict())
        .startsWith("The label follows from bill, a, b. Will you have this information")
        .contains("--column bill=left-out --column a=left-out --column b=left-out. Expect about");
    assertThat(assessment.findings()).endsWith(FINDING);
  }

  @Test
  void theVerdictOfAnOlderModelThatWasTestedOnItsTrainingItemsDoesNotHold(@TempDir Path folder)
      throws IOException {
    warnings =
        () -> List.of(ImportNote.EQUAL_ITEMS_TESTED.sentence(300, 300, "a.csv:2", "a.csv:2"));

    assertThat(assessed(folder, AssessmentServiceTest::named).assessment("run", 0, 0).verdict())
        .startsWith("This verdict does not hold for new items");
  }

  @Test
  void aPageOfEachListGetsItsItems(@TempDir Path folder) throws IOException {
    Assessment assessment = assessed(folder, AssessmentServiceTest::named).assessment("run", 2, 1);

    assertThat(assessment.findings()).containsExactly(FINDING);
    assertThat(assessment.mistakes().total()).isEqualTo(5);
    assertThat(assessment.mistakes().items())
        .extracting(item -> name(item.place()))
        .containsExactly("TEST 1 at 256", "TEST 2 at 256");
    assertThat(assessment.mistakes().items().get(0).similar())
        .extracting(AssessmentServiceTest::name)
        .containsExactly("TRAINING 11 at 96");
    assertThat(assessment.doubtfulLabels()).isEqualTo(new ItemPage(1, List.of()));
    assertThat(assessment.columns()).containsExactly("size");
  }

  @Test
  void withoutItsDatasetItHasPositionsOnly(@TempDir Path folder) throws IOException {
    warnings =
        () -> {
          throw new TrainyardException(ErrorCode.DATASET_NOT_FOUND, "It is gone.");
        };
    Assessment assessment =
        assessed(folder, failing(ErrorCode.DATASET_NOT_FOUND)).assessment("run", 1, 0);

    assertThat(assessment.mistakes().items()).containsExactly(mistake(0));
  }

  @Test
  void aStoreThatIsDownIsNoRemovedDataset(@TempDir Path folder) throws IOException {
    AssessmentService service = assessed(folder, failing(ErrorCode.CASSANDRA_UNAVAILABLE));

    assertThatThrownBy(() -> service.assessment("run", 1, 0)).hasMessage("CASSANDRA_UNAVAILABLE");
  }

  private AssessmentService assessed(Path folder, AssessedItemLoader.Items items)
      throws IOException {
    Assessment stored =
        Assessment.of(RESULT, SmallModel.LABELS)
            .withItems(
                ItemPage.of(
                    IntStream.range(0, 5).mapToObj(AssessmentServiceTest::mistake).toList()),
                ItemPage.of(List.of(mistake(0))),
                List.of());
    TrainedModel model =
        ModelFile.readForPrediction(Files.write(folder.resolve("model.zip"), SmallModel.file(1)));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ModelFile.write(model.withAssessment(Json.bytes(stored)), file);
    return service(
        RESULT.withAssessment(stored.withFindings(List.of(FINDING))), file.toByteArray(), items);
  }

  private AssessmentService service(RunResult result, byte[] file, AssessedItemLoader.Items items) {
    Owner owner = scenario.worker("worker-1");
    scenario.running("run", owner).then(new JournalEvent.Succeeded("run", 1, owner, result));
    return new AssessmentService(
        scenario::registry,
        (id, out) -> {
          out.write(file);
          return true;
        },
        items,
        id -> warnings.get(),
        id -> Optional.empty());
  }

  private static AssessedItem mistake(int index) {
    return new AssessedItem(
        new AssessedItem.Place("test", index, null),
        "dog",
        "cat",
        0.9,
        List.of(new AssessedItem.Place("training", 10L + index, null)),
        null);
  }

  private static SampleList named(String dataset, Split split, List<Long> positions, int side) {
    return new SampleList(
        dataset,
        List.of("size"),
        positions.stream()
            .map(position -> ItemSample.row(split + " " + position + " at " + side, List.of()))
            .toList(),
        List.of());
  }

  private static AssessedItemLoader.Items failing(ErrorCode code) {
    return (dataset, split, positions, side) -> {
      throw new TrainyardException(code, code.name());
    };
  }

  private static String name(AssessedItem.Place place) {
    return Objects.requireNonNull(place.item()).label();
  }
}
