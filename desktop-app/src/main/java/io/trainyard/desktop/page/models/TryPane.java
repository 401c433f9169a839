package io.trainyard.desktop.page.models;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.picture.DrawingPad;
import io.trainyard.desktop.kind.picture.PictureInput;
import io.trainyard.desktop.kind.table.RowForm;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/**
 * Lets the user try a model on what fits its data: a picture, a text, a row, recordings or a whole
 * file. The page Models shows several models in it side by side. Use it on the JavaFX thread.
 */
public final class TryPane extends HBox implements AutoCloseable {
  private final PageContext context;
  private final Translations texts;
  private final TriedModels tried;
  private final Consumer<String> remove;
  private final PictureInput pictureInput;
  private final RowForm rowForm;
  private final Node recordingInput;
  private final FileAnswers fileAnswers;
  private final HBox cards = new HBox(16);
  private final ChangeListener<PredictionState> fieldMarker = (o, before, now) -> markFields();
  private @Nullable ModelDetails shownInputs;
  private List<Path> files = List.of();
  private boolean filesWait;

  /** Creates the pane without a model. */
  public TryPane(PageContext context) {
    this(context, ModelApi.of(context.connection()::client));
  }

  TryPane(PageContext context, ModelApi api) {
    this(context, api, new TriedModels(api, context.tasks()), runId -> {});
  }

  /**
   * Creates the pane for several models.
   *
   * @param remove receives the run whose card the user closes
   */
  TryPane(PageContext context, ModelApi api, TriedModels tried, Consumer<String> remove) {
    super(16);
    this.context = context;
    this.texts = context.texts();
    this.tried = tried;
    this.remove = remove;
    FileButtons buttons = new FileButtons(texts, this::open);
    this.pictureInput = new PictureInput(context, tried::ask, buttons);
    this.rowForm =
        new RowForm(texts, cells -> tried.ask(new ModelQuestion.Row(cells)), buttons.file());
    this.recordingInput = recordingInput(buttons);
    this.fileAnswers = new FileAnswers(context, api, this::showPicture, this::closeFiles);
    setId("try-pane");
    setHgrow(cards, Priority.ALWAYS);
    getStylesheets().add(StyleSheets.sheet("page/models/models.css"));
    takeDropsOn(this);
    tried.models().addListener((Observable models) -> showCards());
    tried.inputs().addListener((o, before, now) -> inputsChanged(now));
    arrange();
  }

  private Node recordingInput(FileButtons buttons) {
    Node hint =
        new EmptyStatePanel(
            Material2MZ.SHOW_CHART,
            texts.get("models.recordings.drop"),
            texts.get("models.recordings.hint"));
    Node card =
        new TitledCard(
            texts.get("models.recordings"), hint, new HBox(8, buttons.file(), buttons.folder()));
    card.getStyleClass().add("drawing-card");
    return card;
  }

  /** Shows the model of a run, or its newest checkpoint. The same run keeps its answers. */
  public void show(RunView run) {
    tried.show(
        ModelRow.of(run, context.connection().snapshot().get().datasets()).stream().toList());
  }

  /** Answers files and folders, as soon as the model has said what it takes. */
  public void open(List<Path> given) {
    files = List.copyOf(given);
    filesWait = true;
    tried.leading().ifPresent(this::answerFiles);
  }

  /** Moves the keyboard focus to the first field or button. */
  public void focusInput() {
    KeyboardFocus.moveInto(this);
  }

  /** Stops answering files, and deletes answers that were not saved. */
  @Override
  public void close() {
    fileAnswers.stop();
  }

  void takeDropsOn(Node area) {
    area.setOnDragOver(
        event -> {
          if (event.getDragboard().hasFiles() && !tried.models().isEmpty()) {
            event.acceptTransferModes(TransferMode.COPY);
            event.consume();
          }
        });
    area.setOnDragDropped(
        event -> {
          if (event.getDragboard().hasFiles() && !tried.models().isEmpty()) {
            open(event.getDragboard().getFiles().stream().map(File::toPath).toList());
            event.setDropCompleted(true);
            event.consume();
          }
        });
  }

  private void answerFiles(PredictionViewModel model) {
    filesWait = false;
    ModelDetails details = model.details().get().orElseThrow();
    if (details.kind().isPicture() && files.size() == 1 && PictureInput.canShow(files.get(0))) {
      showPicture(files.get(0));
    } else if (!files.isEmpty()) {
      fileAnswers.start(model.row().get(), details, files);
      arrange();
    }
  }

  private void showPicture(Path file) {
    pictureInput.load(file);
    closeFiles();
  }

  private void closeFiles() {
    files = List.of();
    fileAnswers.stop();
    arrange();
  }

  /** A model with the same inputs answers the same item or files, which makes comparing easy. */
  private void inputsChanged(Optional<ModelDetails> inputs) {
    fileAnswers.stop();
    if (inputs.isPresent()) {
      ModelDetails now = inputs.get();
      if (shownInputs == null || !shownInputs.takesSameInputs(now)) {
        files = filesWait ? files : List.of();
        pictureInput.reset(now.kind() == InputKind.DRAWING);
        now.table().ifPresent(rowForm::show);
      } else {
        now.table().ifPresent(rowForm::showKeepingCells);
      }
      shownInputs = now;
      tried.leading().ifPresent(this::answerFiles);
    }
    arrange();
  }

  private void arrange() {
    List<Node> parts =
        fileAnswers
            .shown()
            .map(List::of)
            .or(() -> tried.inputs().get().map(inputs -> List.of(input(inputs.kind()), cards)))
            .orElse(List.of(cards));
    if (!getChildren().equals(parts)) {
      // The focus of a removed control would go to the first one of the window.
      boolean hadFocus = KeyboardFocus.isWithin(this);
      getChildren().setAll(parts);
      if (hadFocus) {
        applyCss();
        focusInput();
      }
    }
  }

  private Node input(InputKind kind) {
    return switch (kind) {
      case DRAWING, PICTURE -> pictureInput.node();
      case ROW, TEXT -> rowForm.node();
      case RECORDING -> recordingInput;
    };
  }

  private void showCards() {
    cards.getChildren().clear();
    for (PredictionViewModel model : tried.models()) {
      Runnable close = tried.models().size() > 1 ? () -> remove.accept(model.runId()) : null;
      PredictionCard card = new PredictionCard(model, cards.getChildren().size(), texts, close);
      setHgrow(card, Priority.ALWAYS);
      cards.getChildren().add(card);
      model.state().removeListener(fieldMarker);
      model.state().addListener(fieldMarker);
    }
  }

  private void markFields() {
    tried
        .leading()
        .ifPresent(model -> rowForm.markUnreadable(model.state().get().unreadableColumns()));
  }

  DrawingPad pad() {
    return pictureInput.pad();
  }
}
