package io.trainyard.desktop.shell;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** Finds pages, actions and runs by their name. Ctrl+K opens it, Escape closes it. */
final class QuickSearch {
  private static final int MAX_RUNS = 30;

  /** The texts of the buttons on Services that it finds, by their ids. */
  private static final Map<String, String> ACTIONS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("add-computer", "computers.add"),
              Map.entry("invite-person", "people.invite"),
              Map.entry("join-cluster", "computers.join"),
              Map.entry("stop-sharing", "computers.stopSharing"),
              Map.entry("leave-cluster", "computers.leave"),
              Map.entry("back-up", "computers.backup"),
              Map.entry("restore", "computers.restore"),
              Map.entry("free-space", "computers.storage.free"),
              Map.entry("stop-services", "services.stop"),
              Map.entry("cluster-log", "services.log")));

  private final PageContext context;
  private final Translations texts;
  private final StackPane overlay = new StackPane();
  private final TextField field = new TextField();
  private final ListView<SearchResult> list = new ListView<>();
  private final VBox box = new VBox(field, list);
  private final Runnable focusPage;
  private @Nullable Node focusBefore;

  QuickSearch(PageContext context, Runnable focusPage) {
    this.focusPage = focusPage;
    this.context = context;
    this.texts = context.texts();
    build();
  }

  /** A run, a page or an action. The line is created when a cell shows it. */
  private record SearchResult(Supplier<Node> line, Runnable open) {}

  private void build() {
    field.setPromptText(texts.get("shell.findPrompt"));
    field.setAccessibleText(texts.get("shell.findPrompt"));
    field.textProperty().addListener((o, before, now) -> search(now));
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
    list.setCellFactory(view -> new SearchResultCell());
    list.setFocusTraversable(false);
    list.setPlaceholder(LabelFactory.placeholder(texts.get("shell.findNothing")));
    list.setOnMouseClicked(event -> choose());
    list.setPrefHeight(340);
    box.getStyleClass().add("search-panel");
    overlay.getStyleClass().add("search-overlay");
    overlay.setVisible(false);
    overlay.setOnMousePressed(event -> {
      if (Objects.equals(event.getTarget(), overlay)) {
        close();
      }
    });
  }

  Node node() {
    return overlay;
  }

  void open() {
    if (!overlay.isVisible()) {
      focusBefore = overlay.getScene().getFocusOwner();
    }
    if (overlay.getChildren().isEmpty()) {
      // Not earlier: styling the field and the list would delay the first frame of the window.
      overlay.getChildren().add(box);
    }
    overlay.setVisible(true);
    field.clear();
    search("");
    field.requestFocus();
  }

  /** Returns the keyboard focus to where it was. */
  void close() {
    if (overlay.isVisible()) {
      overlay.setVisible(false);
      if (focusBefore != null && focusBefore.getScene() != null) {
        focusBefore.requestFocus();
      } else {
        focusPage.run();
      }
    }
  }

  private void key(KeyEvent event) {
    int chosen = list.getSelectionModel().getSelectedIndex();
    switch (event.getCode()) {
      case ESCAPE -> close();
      case ENTER -> choose();
      case DOWN -> {
        list.getSelectionModel().select(Math.min(chosen + 1, list.getItems().size() - 1));
        list.scrollTo(list.getSelectionModel().getSelectedIndex());
      }
      case UP -> {
        list.getSelectionModel().select(Math.max(chosen - 1, 0));
        list.scrollTo(list.getSelectionModel().getSelectedIndex());
      }
      default -> {
        return;
      }
    }
    event.consume();
  }

  private void search(String typed) {
    String part = typed.strip().toLowerCase(Locale.ROOT);
    List<SearchResult> results = new ArrayList<>();
    Navigation go = context.navigation();
    for (PageName name : PageName.values()) {
      String title = texts.get(name.titleKey());
      if (title.toLowerCase(Locale.ROOT).contains(part)) {
        results.add(new SearchResult(() -> line(name, title), () -> go.open(name)));
      }
    }
    for (RunView run : matching(context.snapshot().runs(), part)) {
      results.add(new SearchResult(() -> line(run), () -> go.openRun(run.runId())));
    }
    ACTIONS.forEach((button, key) -> {
      if (wordsOf(button, key).contains(part)) {
        results.add(
            new SearchResult(() -> line(PageName.SERVICES, texts.get(key)), () -> press(button)));
      }
    });
    list.getItems().setAll(results);
    list.getSelectionModel().selectFirst();
  }

  /** Returns a button's text, and the other words under which people look for it. */
  private String wordsOf(String button, String key) {
    return (texts.get(key) + " " + texts.find("computers.words." + button).orElse(""))
        .toLowerCase(Locale.ROOT);
  }

  /** Returns the first runs that match a lower-case text, and an exact match before all others. */
  static List<RunView> matching(List<RunView> runs, String part) {
    return runs.stream()
        .filter(run -> fits(run, part))
        .sorted(Comparator.comparing(run -> !lowerCaseName(run).equals(part)))
        .limit(MAX_RUNS)
        .toList();
  }

  private static String lowerCaseName(RunView run) {
    return RunTexts.name(run).toLowerCase(Locale.ROOT);
  }

  private static boolean fits(RunView run, String part) {
    return lowerCaseName(run).contains(part)
        || run.runId().contains(part)
        || run.tags().stream().anyMatch(tag -> tag.toLowerCase(Locale.ROOT).contains(part));
  }

  private void choose() {
    SearchResult result = list.getSelectionModel().getSelectedItem();
    if (result != null) {
      close();
      result.open().run();
    }
  }

  /** If the action does not apply just now, its page shows why. */
  private void press(String id) {
    context.navigation().open(PageName.SERVICES);
    if (overlay.getScene().lookup("#" + id) instanceof ButtonBase button && button.isVisible()) {
      button.fire();
    }
  }

  private static Node line(PageName page, String title) {
    return LabelFactory.line(10, new FontIcon(page.icon()), LabelFactory.of(title, "medium"));
  }

  private Node line(RunView run) {
    String dataset = context.snapshot().datasets().of(run);
    return LabelFactory.line(
        10,
        LabelFactory.strong(RunTexts.name(run)),
        LabelFactory.caption(
            texts.modelNames().of(run) + (dataset.isEmpty() ? "" : "  ·  " + dataset)),
        LabelFactory.caption(context.access().byline(run.submittedBy())),
        LabelFactory.spacer(),
        StatePill.of(texts, run));
  }

  private static final class SearchResultCell extends ListCell<SearchResult> {
    @Override
    protected void updateItem(@Nullable SearchResult result, boolean empty) {
      super.updateItem(result, empty);
      setText(null);
      setGraphic(result == null || empty ? null : result.line().get());
    }
  }
}
