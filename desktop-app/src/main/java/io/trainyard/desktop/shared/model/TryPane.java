package io.trainyard.desktop.shared.model;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Lets the user try a model on what fits its data: a picture, a text, a row, recordings or a whole
 * file. The page Compare shows several models in it side by side.
 */
public final class TryPane extends HBox implements AutoCloseable {
  private final DatasetChanges changes;
  private final PageContext context;
  private final Translations texts;
  private final ModelApi api;
  private final TriedModels tried;
  private final FileAnswers fileAnswers;
  private final HBox cards = new HBox(16);
  private final VBox column = new VBox(12);
  private final ChangeListener<PredictionState> fieldMarker = (o, before, now) -> markFields();
  private @Nullable ModelDetails shownInputs;
  private ItemInput input = Region::new;
  private @Nullable InsideCard inside;

  /** The files that are answered; null while there are none. */
  private @Nullable List<Path> files;

  private boolean filesWait;

  public TryPane(DatasetChanges changes) {
    this(changes, new ModelApi(changes.context().connection()));
  }

  TryPane(DatasetChanges changes, ModelApi api) {
    super(16);
    this.changes = changes;
    this.context = changes.context();
    this.texts = context.texts();
    this.api = api;
    this.tried = new TriedModels(api, context.tasks());
    this.fileAnswers = new FileAnswers(context, api, this::showItem, this::closeFiles);
    setId("try-pane");
    setHgrow(cards, Priority.ALWAYS);
    setHgrow(column, Priority.ALWAYS);
    VBox.setVgrow(cards, Priority.ALWAYS);
    getStylesheets().add(StyleSheets.sheet("shared/model/model.css"));
    takeDropsOn(this);
    tried.models().addListener((Observable models) -> showCards());
    tried.inputs().addListener((o, before, now) -> inputsChanged(now));
    arrange();
  }

  /** Shows the models of runs, or their newest checkpoints. The same runs keep their answers. */
  public void show(List<RunView> runs) {
    tried.show(runs.stream().flatMap(run -> ModelRow.of(run).stream()).toList());
  }

  /**
   * Answers files and folders, as soon as the model has said what it takes. Without any, a forecast
   * goes on from its own history.
   */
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
    Optional.ofNullable(inside).ifPresent(InsideCard::close);
  }

  private void takeDropsOn(Node area) {
    area.setOnDragOver(event -> {
      if (event.getDragboard().hasFiles() && !tried.models().isEmpty()) {
        event.acceptTransferModes(TransferMode.COPY);
        event.consume();
      }
    });
    area.setOnDragDropped(event -> {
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
    if (files != null && files.size() == 1 && input.canShow(files.get(0))) {
      showItem(files.get(0));
    } else if (files != null && (!files.isEmpty() || details.containsHistory())) {
      fileAnswers.start(model.row().get(), details, files);
      arrange();
    }
  }

  private void showItem(Path file) {
    input.load(file);
    closeFiles();
  }

  private void closeFiles() {
    files = null;
    fileAnswers.stop();
    arrange();
  }

  /** A model with the same inputs answers the same item or files, which makes comparing easy. */
  private void inputsChanged(Optional<ModelDetails> inputs) {
    fileAnswers.stop();
    if (inputs.isPresent()) {
      ModelDetails now = inputs.get();
      if (shownInputs == null || !shownInputs.takesSameInputs(now)) {
        files = filesWait ? files : null;
        input.stop();
        input = now.items().newInput(context, new FileButtons(texts, this::open), tried);
        input.startWith(now.row());
      } else {
        input.keepFor(now.items());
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
            .or(() ->
                tried
                    .inputs()
                    .get()
                    .map(inputs ->
                        inputs.label().kind().hasBoxes()
                            ? barAboveCards()
                            : List.of(input.node(), cards)))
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

  private List<Node> barAboveCards() {
    Nodes.setIfChanged(column.getChildren(), List.of(input.node(), cards));
    return List.of(column);
  }

  private void showCards() {
    cards.getChildren().clear();
    Optional.ofNullable(inside).ifPresent(InsideCard::close);
    for (PredictionViewModel model : tried.models()) {
      Runnable close = tried.models().size() > 1 ? () -> tried.models().remove(model) : null;
      PredictionCard card = new PredictionCard(model, cards.getChildren().size(), texts, close);
      Node shown = card;
      if (model.row().get().label().hasBoxes()) {
        shown = new DetectionPane(model, card, texts, close == null, () -> input.choose());
      } else if (close == null) {
        card.getChildren().add(new AddTriedItem(changes, model));
      }
      setHgrow(shown, Priority.ALWAYS);
      cards.getChildren().add(shown);
      model.state().removeListener(fieldMarker);
      model.state().addListener(fieldMarker);
    }
    inside =
        tried.models().size() == 1
            ? new InsideCard(tried.models().get(0), api, context, Nodes.seen(this))
            : null;
    if (inside != null) {
      setHgrow(inside, Priority.ALWAYS);
      cards.getChildren().add(inside);
    }
  }

  private void markFields() {
    tried
        .leading()
        .ifPresent(model -> input.markUnreadable(model.state().get().unreadableColumns()));
  }
}
