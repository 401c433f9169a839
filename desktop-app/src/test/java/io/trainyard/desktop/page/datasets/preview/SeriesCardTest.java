package io.trainyard.desktop.page.datasets.preview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.datasets.DatasetsViewModel;
import io.trainyard.desktop.page.datasets.FakeDatasetApi;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesCardTest {
  private static final Translations GERMAN = new Translations(Language.GERMAN);

  private final FakeDatasetApi api = new FakeDatasetApi();
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final UploadPreviewViewModel viewModel =
      new UploadPreviewViewModel(
          api,
          tasks.tasks(),
          GERMAN,
          new DatasetsViewModel(
              api,
              tasks.tasks(),
              GERMAN,
              (what, failure) -> {
                throw new AssertionError(what, failure);
              }));

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  private StagedUpload with(Map<String, Object> fields) throws IOException {
    ObjectNode upload = (ObjectNode) Json.tree(Json.bytes(api.staged));
    upload.withObjectProperty("preview").setAll((ObjectNode) Json.tree(Json.bytes(fields)));
    return Json.read(Json.bytes(upload), StagedUpload.class);
  }

  private SeriesCard card() throws IOException {
    return card(null, Map.of());
  }

  private SeriesCard card(@Nullable String holidays, Map<String, String> regions)
      throws IOException {
    ReadingOptions chosen =
        new ReadingOptions(
            ReadingOptions.Every.DAY,
            ReadingOptions.Combine.SUM,
            ReadingOptions.Missing.ZERO,
            holidays,
            false,
            null);
    SeriesPreview series =
        new SeriesPreview(
            "",
            List.of(new CodedReason("SUM", List.of("fare", "day"))),
            chosen,
            List.of(new SeriesPreview.Sample("fare", List.of("2024-01-01"), List.of(1.0))),
            regions);
    viewModel.show(with(Map.of("series", series, "horizon", new Horizon(14, "day"))));
    return new SeriesCard(viewModel, GERMAN, new ActiveTheme(Theme.DARK));
  }

  @ParameterizedTest
  @CsvSource({
    "every, month, false",
    "combine, count, true",
    "missing, unknown, true",
    "holidays, DE, true",
    "keepPartial, true, true"
  })
  void eachChoiceIsSentOnceAndOnlyAnotherStepDropsTheHorizon(
      String field, String value, boolean horizon) throws Exception {
    WindowThread.get(() -> {
      Node control = card().lookup("#" + field);
      if (control instanceof ComboBox<?> box) {
        box.getSelectionModel().select(box.getItems().indexOf(value));
      } else {
        ((CheckBox) control).fire();
      }
      tasks.doAll();
      return control;
    });

    assertThat(api.requests).singleElement().asString().contains(field + "=" + value);
    assertThat(api.requests.get(0).contains("horizon=14")).isEqualTo(horizon);
  }

  @ParameterizedTest
  @CsvSource({"region, 'GB-SCT,2026-06-15'", "ownDates, 'GB,2026-07-01=Fair'"})
  void aRegionKeepsTheOwnDatesAndTheseKeepTheCountry(String field, String sent) throws Exception {
    WindowThread.get(() -> {
      Node control = card("GB,2026-06-15", Map.of("GB-SCT", "Scotland")).lookup("#" + field);
      if (control instanceof ComboBox<?> box) {
        box.getSelectionModel().selectLast();
      } else {
        ((TextField) control).setText("2026-07-01=Fair");
        control.fireEvent(new ActionEvent());
      }
      tasks.doAll();
      return control;
    });

    assertThat(api.requests).singleElement().asString().contains("holidays=" + sent);
  }

  @Test
  void aRefusedChoiceIsTakenBackAndTheReasonStandsBesideIt() throws Exception {
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "Too few months.");

    List<Object> shown =
        WindowThread.get(() -> {
          SeriesCard card = card();
          ComboBox<?> every = (ComboBox<?>) card.lookup("#every");
          every.getSelectionModel().selectLast();
          tasks.doAll();
          Label reason = (Label) card.lookup(".danger-text");
          return List.of(
              every.getValue(), reason.isVisible(), ((Label) card.lookup(".card-title")).getText());
        });

    assertThat(shown).startsWith("day", true);
    assertThat(shown.get(2)).asString().contains("Summe", "fare");
  }

  @ParameterizedTest
  @CsvSource({"0, horizon=8", "1, split=time"})
  void aDatedTableAsksOneQuestion(int answer, String option) throws Exception {
    List<DataWarning> rivals =
        List.of(
            DataWarning.of(ImportNote.LOOKS_LIKE_FORECAST, Map.of(), "date", 8, "week"),
            DataWarning.of(ImportNote.ORDERED_IN_TIME, Map.of("split", "time"), "date", "a", "b"));
    StagedUpload dated =
        with(
            Map.of(
                "dataWarnings",
                rivals,
                "warnings",
                rivals.stream().map(DataWarning::sentence).toList()));

    int boxes =
        WindowThread.get(() -> {
          viewModel.show(dated);
          UploadWarnings warnings = new UploadWarnings(viewModel, GERMAN);
          warnings.show(dated.preview());
          FlowPane buttons = (FlowPane) warnings.lookup(".button").getParent();
          ((Button) buttons.getChildren().get(answer)).fire();
          tasks.doAll();
          return warnings.getChildren().size();
        });

    assertThat(boxes).isEqualTo(1);
    assertThat(api.requests).singleElement().asString().contains(option);
  }
}
