package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The warnings of an upload: first those to decide on, each with a button that fixes it. */
final class UploadWarnings extends VBox {
  private static final Set<ImportNote> ENCODING_NOTES =
      Set.of(ImportNote.READ_IN_ENCODING, ImportNote.DAMAGED_LETTERS);

  /** The common encodings. The upload options accept any other name. */
  private static final List<String> ENCODINGS =
      List.of(
          "UTF-8",
          "windows-1252",
          "windows-1250",
          "windows-1251",
          "windows-1253",
          "windows-1254",
          "windows-1255",
          "windows-1256",
          "windows-1257",
          "windows-874",
          "windows-932",
          "windows-949",
          "windows-950",
          "GB18030",
          "IBM850",
          "MacRoman");

  private final UploadPreviewViewModel viewModel;
  private final Translations texts;

  /** The columns that were in use when a button was pressed, until its change has arrived. */
  private List<String> usedBefore = List.of();

  /** The columns that buttons have left out. They are named where their warnings stood. */
  private final Set<String> leftOut = new LinkedHashSet<>();

  UploadWarnings(UploadPreviewViewModel viewModel, Translations texts) {
    super(6);
    this.viewModel = viewModel;
    this.texts = texts;
    setId("upload-warnings");
    Nodes.collapseIfHidden(this);
  }

  /** Whether a warning needs a decision. The others only say how the files were read. */
  private static boolean isImportant(String sentence, UploadPreview preview) {
    return preview.dataWarnings().stream().anyMatch(warning -> warning.sentence().equals(sentence))
        || WarningRemedy.of(sentence, preview).isPresent()
        || isAboutEncoding(sentence);
  }

  void show(UploadPreview preview) {
    List<String> rivals = rivals(preview).map(DataWarning::sentence).toList();
    getChildren()
        .setAll(
            preview.warnings().stream()
                .filter(warning -> isImportant(warning, preview) && !rivals.contains(warning))
                .map(warning -> line(warning, preview))
                .toList());
    preview.warnings().stream()
        .filter(warning -> !isImportant(warning, preview))
        .forEach(warning ->
            getChildren().add(LabelFactory.wrapped(texts.importNotes().of(warning), "caption")));
    if (!rivals.isEmpty()) {
      getChildren().add(0, futureOrRows(preview));
    }
    showLeftOut(preview);
    setVisible(!getChildren().isEmpty());
  }

  /** The warnings about the dates of a table. They are shown as one question instead. */
  private static Stream<DataWarning> rivals(UploadPreview preview) {
    return Stream.of(ImportNote.LOOKS_LIKE_FORECAST, ImportNote.ORDERED_IN_TIME)
        .filter(note -> ForecastChoice.offered(preview).isPresent())
        .flatMap(note -> ForecastChoice.warning(preview, note).stream());
  }

  private Node futureOrRows(UploadPreview preview) {
    int steps = ForecastChoice.offered(preview).orElseThrow().steps();
    DataWarning rows =
        ForecastChoice.warning(preview, ImportNote.ORDERED_IN_TIME)
            .orElse(DataWarning.of(ImportNote.READ_AS_RECORDINGS, Map.of("as", "table")));
    WarningRemedy future =
        new WarningRemedy(
            "datasets.remedy.LOOKS_LIKE_FORECAST",
            true,
            options -> ForecastChoice.with(options, preview, steps));
    VBox box =
        new VBox(
            8,
            LabelFactory.wrapped(texts.get("datasets.futureOrRows"), "note-text"),
            new FlowPane(
                8,
                8,
                button(future, preview),
                button(
                    new WarningRemedy("datasets.rows." + rows.code(), true, rows::applyTo),
                    preview)));
    box.setId("future-or-rows");
    box.getStyleClass().add("note-box");
    StatusTone.WARNING.applyTo(box);
    return box;
  }

  private void showLeftOut(UploadPreview preview) {
    leftOut.addAll(usedBefore);
    usedBefore = List.of();
    leftOut.retainAll(columns(preview, true));
    if (!leftOut.isEmpty()) {
      String sentence = texts.get("datasets.leftOut", String.join(", ", leftOut), leftOut.size());
      HBox line = LabelFactory.line(12, LabelFactory.wrapped(sentence, "note-text"));
      line.getStyleClass().add("note-box");
      StatusTone.NEUTRAL.applyTo(line);
      getChildren().add(0, line);
    }
  }

  private static List<String> columns(UploadPreview preview, boolean leftOut) {
    return preview.tableColumns().stream()
        .filter(column -> (column.use() == ColumnUse.LEFT_OUT) == leftOut)
        .map(ColumnPreview::name)
        .toList();
  }

  private Node line(String sentence, UploadPreview preview) {
    Label text = LabelFactory.wrapped(texts.importNotes().of(sentence), "note-text");
    Nodes.fillWidth(text);
    HBox line = LabelFactory.line(12, text);
    line.getStyleClass().add("note-box");
    Optional<WarningRemedy> remedy = WarningRemedy.of(sentence, preview);
    remedy.ifPresent(offered -> line.getChildren().add(button(offered, preview)));
    if (isAboutEncoding(sentence)) {
      line.getChildren().add(encodingMenu());
    }
    (ImportNote.onlyInforms(sentence) ? StatusTone.NEUTRAL : StatusTone.WARNING).applyTo(line);
    return line;
  }

  private static boolean isAboutEncoding(String warning) {
    return ImportNote.find(warning)
        .filter(found -> ENCODING_NOTES.contains(found.note()))
        .isPresent();
  }

  /** Lets the user read the upload again in another encoding. */
  private Node encodingMenu() {
    MenuButton menu = new MenuButton(texts.get("datasets.otherEncoding"));
    menu.setId("other-encoding");
    menu.setMinWidth(USE_PREF_SIZE);
    menu.disableProperty().bind(viewModel.saving());
    for (String encoding : ENCODINGS) {
      String title = texts.get("datasets.encoding." + encoding) + " (" + encoding + ")";
      menu.getItems().add(Buttons.menuItem(title, () -> viewModel.readAs(encoding)));
    }
    return menu;
  }

  private Button button(WarningRemedy remedy, UploadPreview preview) {
    String next =
        ForecastChoice.offered(preview).map(new EstimateTexts(texts).verdict()::next).orElse("");
    String title = texts.find(remedy.key(), next).orElseGet(() -> texts.get("datasets.remedy"));
    Button button = Buttons.small(title, () -> apply(remedy, preview));
    Nodes.mark(button, "quiet", !remedy.mends());
    button.disableProperty().bind(viewModel.saving());
    return button;
  }

  private void apply(WarningRemedy remedy, UploadPreview preview) {
    usedBefore = columns(preview, false);
    // The focus would go from the removed button to the name, and scroll the result out of sight.
    Optional.ofNullable(getParent()).ifPresent(Node::requestFocus);
    viewModel.apply(remedy);
  }
}
