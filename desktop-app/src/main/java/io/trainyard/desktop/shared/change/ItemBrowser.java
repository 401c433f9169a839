package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemFilter.Only;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/** All items of a dataset, with filters and a model's answers. */
public final class ItemBrowser extends VBox {
  private static final Duration TYPING = Duration.millis(300);

  private final DatasetChanges changes;
  private final PageContext context;
  private final Translations texts;
  private final ComboBox<Optional<Only>> only = new ComboBox<>();
  private final ComboBox<String> label = new ComboBox<>();
  private final TextField text = new TextField();
  private final Label count = LabelFactory.muted("");
  private final Label note = LabelFactory.wrapped("", "muted");
  private final Button retry;
  private final ItemGallery gallery;
  private final PauseTransition pause = new PauseTransition(TYPING);
  private final Selection request = new Selection();
  private String dataset = "";
  private List<String> classes = List.of();
  private ItemFilter preset = ItemFilter.ALL;
  private Function<ItemFilter, ItemList> firstPage = filter -> new ItemList("", 0, List.of());

  public ItemBrowser(DatasetChanges changes) {
    super(8);
    this.changes = changes;
    this.context = changes.context();
    this.texts = context.texts();
    this.gallery = new ItemGallery(changes);
    this.retry = Buttons.of(texts.get("models.retry"), this::retry);
    buildFilters();
    FlowPane filters = new FlowPane(8, 4, only, label, text, count);
    note.visibleProperty().bind(note.textProperty().isNotEmpty());
    Nodes.collapseIfHidden(only, label, text, note, retry);
    filters.getStyleClass().add("item-filters");
    getStylesheets().addAll(gallery.getStylesheets());
    setVgrow(gallery, Priority.ALWAYS);
    getChildren().addAll(filters, note, retry, gallery);
    show("", List.of(), ItemFilter.ALL);
  }

  private void buildFilters() {
    only.getItems()
        .setAll(List.of(Optional.empty(), Optional.of(Only.MISTAKES), Optional.of(Only.DOUBTFUL)));
    only.setConverter(
        new ChoiceNames<>(choice ->
            texts.get(
                "change.items.only."
                    + choice.map(Only::name).orElse("ALL").toLowerCase(Locale.ROOT))));
    only.setAccessibleText(texts.get("change.items"));
    only.getStyleClass().add("items-only");
    label.setConverter(
        new ChoiceNames<>(name -> name.isEmpty() ? texts.get("change.items.anyLabel") : name));
    label.setAccessibleText(texts.get("result.item.label"));
    Stream.of(only, label)
        .forEach(box -> box.valueProperty().addListener((o, before, now) -> load()));
    pause.setOnFinished(event -> load());
    text.setPromptText(texts.get("change.items.text"));
    text.setAccessibleText(text.getPromptText());
    text.textProperty().addListener((o, before, now) -> pause.playFromStart());
  }

  /**
   * Switches to a dataset by its id; an empty one shows nothing. The user can change the first
   * filter, unless it names an answer.
   */
  public void show(String id, List<String> classes, ItemFilter first) {
    show(id, classes, first, filter -> PagedItems.firstPage(context, id, filter));
  }

  /** Switches to a dataset whose first page comes from another source, which may block. */
  public void show(
      String id, List<String> classes, ItemFilter first, Function<ItemFilter, ItemList> source) {
    firstPage = source;
    this.classes = classes;
    // The boxes must not load anything yet.
    dataset = "";
    preset = first;
    boolean open = first.answer() == null && !id.isEmpty();
    only.setValue(Optional.ofNullable(first.only()));
    only.setVisible(open && first.model() != null);
    label.getItems().setAll(Stream.concat(Stream.of(""), classes.stream()).toList());
    label.setValue("");
    label.setVisible(open && classes.size() > 1);
    text.clear();
    text.setVisible(open);
    dataset = id;
    load();
  }

  /** Focuses the gallery, so that its keys work at once. */
  public void focusFirst() {
    gallery.grid().requestFocus();
    gallery.grid().moveTo(gallery.grid().selection().cursor(), /* range= */ false);
  }

  private void load() {
    pause.stop();
    request.changed();
    count.setText("");
    note.setText(dataset.isEmpty() ? "" : texts.get("change.items.loading"));
    retry.setVisible(false);
    gallery.setVisible(false);
    gallery.grid().show(new ItemSource.Loaded(List.of()));
    if (!dataset.isEmpty()) {
      Function<ItemFilter, ItemList> source = firstPage;
      String chosen = Objects.requireNonNullElse(label.getValue(), "");
      ItemFilter filter =
          new ItemFilter(
              chosen.isEmpty() ? preset.label() : chosen,
              text.getText(),
              preset.model(),
              preset.answer(),
              only.getValue().orElse(null));
      context.start(
          request.guard(
              BackgroundTask.unlisted(dataset, progress -> source.apply(filter))
                  .onSuccess(first -> loaded(filter, first))
                  .onFailure(this::failed)));
    }
  }

  private void loaded(ItemFilter filter, ItemList first) {
    note.setText("");
    count.setText(texts.get("change.items.count", first.total()));
    gallery.setVisible(first.total() > 0);
    gallery
        .grid()
        .show(
            new PagedItems(
                changes,
                filter,
                classes,
                first,
                gallery.grid()::redraw,
                request.guardAnswer(this::failed)));
  }

  private void failed(Exception failure) {
    if (failure instanceof TrainyardException known
        && known.code() == ErrorCode.MODEL_NOT_FOUND
        && preset.model() != null
        && preset.answer() == null
        && preset.only() == null) {
      // The model was deleted, but the items are still there.
      show(dataset, classes, ItemFilter.ALL);
    } else {
      note.setText(FailureMessage.of(texts, failure).happened());
      retry.setVisible(true);
    }
  }

  private void retry() {
    if (gallery.grid().source() instanceof PagedItems paged) {
      note.setText("");
      retry.setVisible(false);
      paged.resume();
    } else {
      load();
    }
  }
}
