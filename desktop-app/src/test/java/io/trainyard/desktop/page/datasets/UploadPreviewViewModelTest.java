package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.page.datasets.preview.ColumnChoice;
import io.trainyard.desktop.page.datasets.preview.ColumnRole;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.Control;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel.ControlError;
import io.trainyard.desktop.page.datasets.preview.WarningRemedy;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UploadPreviewViewModelTest {
  private static final Translations ENGLISH = new Translations(Language.ENGLISH);

  private final FakeDatasetApi api = new FakeDatasetApi();
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final DatasetsViewModel datasets =
      new DatasetsViewModel(
          api,
          tasks.tasks(),
          ENGLISH,
          (what, failure) -> {
            throw new AssertionError(what, failure);
          });
  private final UploadPreviewViewModel viewModel =
      new UploadPreviewViewModel(api, tasks.tasks(), ENGLISH, datasets);

  /** As the page does it. */
  @BeforeEach
  void showSelectedUpload() {
    datasets
        .selected()
        .addListener((o, before, now) ->
            now.filter(DatasetEntry.Staged.class::isInstance)
                .ifPresent(entry -> viewModel.show(((DatasetEntry.Staged) entry).upload())));
    datasets.uploadChanged(
        api.staged, UploadOptions.of(Map.of("header", "false", "delimiter", ";")));
  }

  private ColumnPreview column(String name) {
    StagedUpload shown = viewModel.upload().get().orElseThrow();
    return shown.preview().tableColumns().stream()
        .filter(column -> column.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void use(String column, ColumnRole use) {
    viewModel.use(column(column), use);
    tasks.doAll();
  }

  private UploadOptions sentOptions() {
    return datasets.optionsOf(api.staged.id()).orElseThrow();
  }

  @Test
  void readsInAnotherEncodingAndKeepsTheOtherOptions() {
    viewModel.readAs("windows-1250");
    tasks.doAll();

    assertThat(sentOptions().fields())
        .containsEntry("encoding", "windows-1250")
        .containsEntry("delimiter", ";");
  }

  @Test
  void usesAColumnInAnotherWayAndKeepsTheOtherOptions() {
    use("passenger", ColumnRole.NUMBER);

    assertThat(column("passenger").use()).isEqualTo(ColumnUse.NUMBER);
    assertThat(sentOptions().delimiter()).isEqualTo(";");
    assertThat(sentOptions().header()).isFalse();
    assertThat(sentOptions().columnUses()).isEqualTo(Map.of("passenger", ColumnUse.NUMBER));
  }

  @Test
  void anotherColumnCanHoldTheClasses() {
    use("port", ColumnRole.CLASS);

    assertThat(column("port").use()).isEqualTo(ColumnUse.CLASS);
    assertThat(column("survived").use()).isEqualTo(ColumnUse.YES_NO);
    assertThat(sentOptions().label()).isEqualTo("port");
  }

  @Test
  void theKindOfALabelEndsWithIt() {
    viewModel.predict(LabelKind.NUMBER);
    tasks.doAll();
    assertThat(sentOptions().fields())
        .containsEntry("label", "survived")
        .containsEntry("predict", "number");

    viewModel.predict("port");
    tasks.doAll();

    assertThat(sentOptions().fields()).containsEntry("label", "port").doesNotContainKey("predict");
  }

  @Test
  void warningsProposeTheOptionsThatMendThem() {
    DataWarning inTime =
        DataWarning.of(ImportNote.ORDERED_IN_TIME, Map.of("split", "time"), "day", "May", "June");
    UploadPreview preview =
        new UploadPreview(
            "table",
            List.of(1),
            List.of(),
            9,
            0,
            List.of(),
            0,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null,
            List.of(inTime),
            null,
            null,
            null,
            null,
            null);

    for (String warning :
        List.of(
            inTime.sentence(),
            ImportNote.SIMILAR_CLASSES.sentence("Cat and cat"),
            ImportNote.LABEL_GUESSED.sentence("survived", "fare"))) {
      viewModel.apply(WarningRemedy.of(warning, preview).orElseThrow());
      tasks.doAll();
    }

    assertThat(sentOptions().fields())
        .containsAllEntriesOf(
            Map.of("split", "time", "mergeClasses", "true", "label", "fare", "delimiter", ";"));
    assertThat(viewModel.undoable().get()).isTrue();
    assertThat(WarningRemedy.of(ImportNote.EMPTY_COLUMN.sentence(3), preview)).isEmpty();
  }

  @Test
  void undoRestoresOneChangeAfterTheOther() {
    use("passenger", ColumnRole.NUMBER);
    use("port", ColumnRole.CLASS);

    viewModel.undo();
    tasks.doAll();
    assertThat(column("port").use()).isEqualTo(ColumnUse.CATEGORY);
    assertThat(column("passenger").use()).isEqualTo(ColumnUse.NUMBER);

    viewModel.undo();
    tasks.doAll();
    assertThat(column("passenger").use()).isEqualTo(ColumnUse.LEFT_OUT);
    assertThat(viewModel.undoable().get()).isFalse();
  }

  @Test
  void anErrorStandsAtItsColumnAndThePreviewStays() {
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "fare has 248 values.");

    use("fare", ColumnRole.CLASS);

    assertThat(viewModel.error().get())
        .contains(new ControlError(Control.COLUMN, "fare", "fare has 248 values."));
    assertThat(column("survived").use()).isEqualTo(ColumnUse.CLASS);
    assertThat(viewModel.undoable().get()).isFalse();
  }

  @Test
  void aTakenNameThatTheUserHasNotTypedGetsANumber() {
    api.takenName = "titanic";
    List<String> saved = new ArrayList<>();

    viewModel.save(saved::add);
    tasks.doAll();

    assertThat(saved).containsExactly("titanic-2");
  }

  @Test
  void aTakenNameCanBeChangedInThePreview() {
    viewModel.name().set("titanic ");
    api.refusal =
        new TrainyardException(ErrorCode.NAME_TAKEN, "titanic is taken.")
            .withReason(ReasonCode.NAME_TAKEN, "titanic");
    viewModel.save();
    tasks.doAll();
    assertThat(viewModel.error().get())
        .hasValueSatisfying(error -> {
          assertThat(error.control()).isEqualTo(Control.NAME);
          assertThat(error.text()).startsWith("A dataset named titanic already exists.");
        });

    api.refusal = null;
    viewModel.name().set(" titanic-2 ");
    viewModel.save();
    tasks.doAll();

    assertThat(api.requests)
        .containsExactly(
            "change UploadChange[name=titanic, options=null]",
            "change UploadChange[name=titanic-2, options=null]",
            "publish 5d0c7a91e2b64f38 false");
    assertThat(viewModel.error().get()).isEmpty();
  }

  @Test
  void describesAnUploadOfAnotherProgramByItsColumns() {
    UploadOptions found = ColumnChoice.of(api.staged.preview());

    assertThat(FakeDatasetApi.upload("titanic", found)).isEqualTo(api.staged);
    assertThat(found.label()).isEqualTo("survived");
  }

  @Test
  void keepsTheTypedNameWhenTheListIsReloaded() {
    viewModel.name().set("ship");

    viewModel.show(FakeDatasetApi.upload("renamed elsewhere", UploadOptions.NONE));

    assertThat(viewModel.name().get()).isEqualTo("ship");
  }

  @Test
  void switchesAColumnToTextAndBack() {
    use("port", ColumnRole.NUMBER);
    use("port", ColumnRole.TEXT);
    assertThat(sentOptions().textColumns()).containsExactly("port");
    assertThat(sentOptions().columnUses()).isEmpty();

    use("port", ColumnRole.LEFT_OUT);
    assertThat(sentOptions().textColumns()).isEmpty();
    assertThat(sentOptions().columnUses()).isEqualTo(Map.of("port", ColumnUse.LEFT_OUT));
  }

  @Test
  void anEntryThatWasSelectedMeanwhileStaysSelectedAfterReadingAndSaving() {
    List<String> saved = new ArrayList<>();
    viewModel.predict("port");
    viewModel.save(saved::add);
    datasets.upload(List.of(Path.of("missing.csv")), dataset -> dataset);

    tasks.doAll();

    assertThat(saved).containsExactly("titanic");
    assertThat(datasets.selected().get().map(DatasetEntry::key)).contains("failed missing.csv");
  }
}
