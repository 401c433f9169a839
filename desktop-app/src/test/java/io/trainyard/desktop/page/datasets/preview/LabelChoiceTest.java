package io.trainyard.desktop.page.datasets.preview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.datasets.DatasetsViewModel;
import io.trainyard.desktop.page.datasets.FakeDatasetApi;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LabelChoiceTest {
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

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void showsTheLabelWithoutChangingIt() throws Exception {
    assertThat(choose("survived")).isEqualTo("survived");
    assertThat(api.requests).isEmpty();
  }

  @Test
  void anotherColumnBecomesTheLabel() throws Exception {
    choose("fare");

    assertThat(api.requests).singleElement().asString().contains("label=fare");
  }

  @Test
  void aRefusedChoiceIsTakenBack() throws Exception {
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "name has 891 values.");

    assertThat(choose("name")).isEqualTo("survived");
    assertThat(viewModel.error().get()).isPresent();
  }

  @Test
  void aHintedForecastIsAnAnswerWhoseStepsCanBeChangedAndThatCanBeTakenBack() throws Exception {
    ObjectNode upload = (ObjectNode) Json.tree(Json.bytes(api.staged));
    DataWarning hint = DataWarning.of(ImportNote.LOOKS_LIKE_FORECAST, Map.of(), "date", 8, "week");
    upload.withObjectProperty("preview").putArray("dataWarnings").add(Json.tree(Json.bytes(hint)));
    api.staged = Json.read(Json.bytes(upload), StagedUpload.class);

    String offered =
        WindowThread.get(() -> {
          viewModel.show(api.staged);
          Node node = new LabelChoice(viewModel, ENGLISH);
          ComboBox<?> kind = (ComboBox<?>) node.lookup("#label-kind");
          String forecast = String.valueOf(kind.getItems().get(3));
          kind.getSelectionModel().select(3);
          tasks.doAll();
          viewModel.show(api.staged);
          TextField steps = (TextField) node.lookup("#horizon");
          for (String typed : List.of("soon", "30")) {
            steps.setText(typed);
            steps.fireEvent(new ActionEvent());
            tasks.doAll();
          }
          kind.getSelectionModel().select(1);
          tasks.doAll();
          return forecast;
        });

    assertThat(offered).contains("for the next 8 weeks");
    assertThat(api.requests).hasSize(3);
    assertThat(api.requests.get(0)).contains("horizon=8", "label=survived");
    assertThat(api.requests.get(1)).contains("horizon=30");
    assertThat(api.requests.get(2)).contains("predict=number").doesNotContain("horizon");
  }

  @Test
  void aLabelWithoutAmountsIsForecastByCountingUntilAnotherIsChosen() {
    UploadPreview classes = api.staged.preview();

    UploadOptions counting = ForecastChoice.with(UploadOptions.NONE, classes, 14);

    assertThat(counting.fields()).containsEntry("combine", "count").doesNotContainKey("label");
    assertThat(ColumnChoice.with(counting, classes, "fare", ColumnRole.CLASS).fields())
        .containsEntry("label", "fare")
        .containsEntry("horizon", "14")
        .doesNotContainKey("combine");
  }

  @Test
  void tagsAreAnAnswerAndTheRemedyOfTheirNote() throws Exception {
    WindowThread.get(() -> {
      viewModel.show(api.staged);
      ComboBox<?> kind = (ComboBox<?>) new LabelChoice(viewModel, ENGLISH).lookup("#label-kind");
      kind.getSelectionModel().select(2);
      tasks.doAll();
      String note = ImportNote.LOOKS_LIKE_TAGS.sentence("survived", "a|b");
      viewModel.undo();
      tasks.doAll();
      viewModel.apply(WarningRemedy.of(note, api.staged.preview()).orElseThrow());
      tasks.doAll();
      return kind;
    });

    assertThat(api.requests)
        .extracting(request -> request.contains("predict=tags"))
        .containsExactly(true, false, true);
  }

  /** Returns the column that is shown after the master's answer. */
  private Object choose(String name) throws Exception {
    return WindowThread.get(() -> {
      viewModel.show(api.staged);
      ComboBox<?> column =
          (ComboBox<?>) new LabelChoice(viewModel, ENGLISH).lookup("#label-column");
      column
          .getSelectionModel()
          .select(column.getItems().stream().map(String::valueOf).toList().indexOf(name));
      tasks.doAll();
      return column.getValue();
    });
  }
}
