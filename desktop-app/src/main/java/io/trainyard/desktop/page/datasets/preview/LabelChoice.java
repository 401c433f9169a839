package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.FieldCommit;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/**
 * Which column of an uploaded table is predicted, and whether as classes, as a number, as tags or
 * for the next steps. Pictures with boxes can be read as classes instead.
 */
final class LabelChoice extends HBox {
  private static final double COLUMN_WIDTH = 220;
  private static final int STEPS_DIGITS = 4;

  private final UploadPreviewViewModel viewModel;
  private final Translations texts;
  private final ComboBox<String> column = new ComboBox<>();
  private final ComboBox<Answer> kind = new ComboBox<>();
  private final TextField steps = new TextField();
  private final HBox stepsLine;
  private boolean showing;

  /** The upload in which boxes were found, so that the user can return to them. */
  private String withBoxes = "";

  /**
   * An entry of the second box. Without a kind, it is a forecast, of the label or of the rows'
   * count.
   */
  private record Answer(@Nullable LabelKind kind, boolean counts, String text) {}

  /** JavaFX shows no prompt once a box has had a value. */
  private final class ColumnCell extends ListCell<String> {
    @Override
    protected void updateItem(@Nullable String name, boolean empty) {
      super.updateItem(name, empty);
      setText(name == null ? column.getPromptText() : name);
    }
  }

  LabelChoice(UploadPreviewViewModel viewModel, Translations texts) {
    super(8);
    this.viewModel = viewModel;
    this.texts = texts;
    column.setId("label-column");
    column.setAccessibleText(texts.get("datasets.classTitle"));
    column.setPrefWidth(COLUMN_WIDTH);
    column.setButtonCell(new ColumnCell());
    column.valueProperty().addListener((o, before, now) -> chosen());
    kind.setId("label-kind");
    kind.setAccessibleText(texts.get("datasets.predict.kind"));
    kind.setConverter(new ChoiceNames<>(Answer::text));
    kind.setMinWidth(ComboBox.USE_PREF_SIZE);
    kind.valueProperty().addListener((o, before, now) -> chosen());
    stepsLine = stepsLine();
    setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(column, kind, stepsLine);
    managedProperty().bind(visibleProperty());
    // A refused choice gives way to what the preview has.
    viewModel.busy().addListener((o, before, now) -> showUnlessBusy());
    viewModel.upload().addListener((o, before, now) -> show());
    show();
  }

  private HBox stepsLine() {
    Label name = LabelFactory.muted(texts.get("datasets.predict.steps"));
    name.setLabelFor(steps);
    steps.setId("horizon");
    steps.setAccessibleText(name.getText());
    steps.setPrefColumnCount(STEPS_DIGITS);
    FieldCommit.install(steps, this::stepsTyped);
    HBox line = LabelFactory.line(8, name, steps);
    line.managedProperty().bind(line.visibleProperty());
    return line;
  }

  private @Nullable UploadPreview preview() {
    return viewModel.upload().get().map(StagedUpload::preview).orElse(null);
  }

  private void showUnlessBusy() {
    if (!viewModel.busy().get()) {
      show();
    }
  }

  private void show() {
    UploadPreview preview = preview();
    if (preview == null) {
      return;
    }
    showing = true;
    List<String> names = preview.tableColumns().stream().map(ColumnPreview::name).toList();
    String id = viewModel.upload().get().orElseThrow().id();
    withBoxes = LabelType.of(preview).kind().hasBoxes() ? id : withBoxes;
    setVisible(!names.isEmpty() || withBoxes.equals(id));
    Nodes.setShown(column, !names.isEmpty());
    Nodes.setIfChanged(column.getItems(), names);
    column.setPromptText(preview.horizon() == null ? "" : texts.get("datasets.predict.rows"));
    column.setValue(ColumnChoice.classColumn(preview));
    List<Answer> answers = answers(preview, withBoxes.equals(id));
    Nodes.setIfChanged(kind.getItems(), answers);
    answers.stream()
        .filter(answer -> answer.kind() == kindOf(preview) && !answer.counts())
        .forEach(kind::setValue);
    Horizon horizon = preview.horizon();
    stepsLine.setVisible(horizon != null);
    steps.setText(horizon == null ? "" : Integer.toString(horizon.steps()));
    showing = false;
  }

  private static List<LabelKind> kinds(UploadPreview preview, boolean boxes) {
    return Stream.of(LabelKind.values())
        .filter(kind ->
            kind.hasBoxes()
                ? boxes
                : kind == LabelPresenters.USUAL
                    || kind == kindOf(preview)
                    || !preview.tableColumns().isEmpty())
        .toList();
  }

  private List<Answer> answers(UploadPreview preview, boolean boxes) {
    List<Answer> answers = new ArrayList<>();
    // A table of times and one number can only be forecast.
    if (preview.horizon() == null
        || (preview.tableColumns().size() > 2 && !ForecastChoice.isStacked(preview))) {
      for (LabelKind labelKind : kinds(preview, boxes)) {
        answers.add(
            new Answer(
                labelKind, /* counts= */ false, texts.get("datasets.predict." + labelKind.word())));
      }
    }
    ForecastChoice.offered(preview)
        .map(new EstimateTexts(texts).verdict()::next)
        .ifPresent(next -> answers.addAll(forecasts(preview, next)));
    return answers;
  }

  /** Lists the forecasts on offer. Once one is chosen, the series card offers sum and count. */
  private List<Answer> forecasts(UploadPreview preview, String next) {
    Answer ofLabel =
        new Answer(null, /* counts= */ false, texts.get("datasets.predict.next", next));
    Answer ofRows = new Answer(null, /* counts= */ true, texts.get("datasets.predict.count", next));
    if (preview.horizon() != null) {
      return List.of(ofLabel);
    }
    return ForecastChoice.hasAmounts(preview) ? List.of(ofLabel, ofRows) : List.of(ofRows);
  }

  private static @Nullable LabelKind kindOf(UploadPreview preview) {
    return preview.horizon() == null ? LabelType.of(preview).kind() : null;
  }

  private void chosen() {
    UploadPreview preview = preview();
    if (showing || preview == null || kind.getValue() == null) {
      return;
    }
    LabelKind wanted = kind.getValue().kind();
    // Counted rows have no label.
    if (column.getValue() != null && !column.getValue().equals(ColumnChoice.classColumn(preview))) {
      viewModel.predict(column.getValue());
    } else if (wanted != null && wanted != kindOf(preview)) {
      viewModel.predict(wanted);
    } else if (wanted == null && preview.horizon() == null) {
      ForecastChoice.offered(preview)
          .map(Horizon::steps)
          .ifPresent(kind.getValue().counts() ? viewModel::count : viewModel::forecast);
    }
  }

  private void stepsTyped() {
    UploadPreview preview = preview();
    Horizon horizon = preview == null ? null : preview.horizon();
    String typed = steps.getText().strip();
    int wanted = typed.matches("[0-9]{1,9}") ? Integer.parseInt(typed) : 0;
    if (horizon == null || wanted == 0) {
      showUnlessBusy();
    } else {
      viewModel.forecast(Math.min(wanted, ForecastPreparation.MAX_HORIZON));
    }
  }
}
