package io.trainyard.desktop.log;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.live.LogBuffer;
import io.trainyard.desktop.log.LogSearch.Shown;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Locale;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Shows log lines, the oldest first, and searches them while the user types. Matches appear with
 * the lines around them.
 */
public final class LogCard {
  private static final KeyCombination FIND = KeyCombination.keyCombination("Shortcut+F");
  private static final PseudoClass NEIGHBOUR = PseudoClass.getPseudoClass("neighbour");

  private static final double NODE = 70;
  private static final double SEARCH_WIDTH = 260;

  private final Translations texts;
  private final TaskRunner tasks;
  private final boolean ofManyNodes;
  private final LineList<Shown> list = new LineList<>(this::copied);
  private final Button copyAll;
  private final EventHandler<KeyEvent> find = this::focusSearch;
  private final TextField search = new TextField();
  private final Label state = LabelFactory.of("", "card-note");
  private final Selection selection = new Selection();
  private LogBuffer buffer = new LogBuffer();
  private final String key;
  private @Nullable PanelCard card;
  private @Nullable RunningTask searching;
  private long version = -1;
  private boolean live = true;

  private LogCard(Translations texts, TaskRunner tasks, String key, boolean ofManyNodes) {
    this.texts = texts;
    this.tasks = tasks;
    this.ofManyNodes = ofManyNodes;
    this.key = key;
    copyAll = Buttons.small(texts.get("run.log.copy"), () -> list.copy(_ -> true));
    build();
  }

  public static LogCard ofRun(Translations texts, TaskRunner tasks) {
    return new LogCard(texts, tasks, "run.log", false);
  }

  /** Creates a log of all nodes and runs. Each line names its node. */
  public static LogCard ofCluster(Translations texts, TaskRunner tasks) {
    return new LogCard(texts, tasks, "services.log", true);
  }

  private void build() {
    search.setPromptText(texts.get("run.log.search"));
    search.setAccessibleText(texts.get("run.log.search"));
    search
        .textProperty()
        .addListener((p, before, now) -> {
          list.reset();
          startSearch();
        });
    copyAll.disableProperty().bind(Bindings.isEmpty(list.getItems()));
    list.sceneProperty()
        .subscribe((before, now) -> {
          if (before != null) {
            before.removeEventHandler(KeyEvent.KEY_PRESSED, find);
          }
          if (now != null) {
            now.addEventHandler(KeyEvent.KEY_PRESSED, find);
          }
        });
    list.setAccessibleText(texts.get(key));
    list.setPlaceholder(LabelFactory.placeholder(texts.get(key + ".empty")));
    list.setCellFactory(view -> new Line());
  }

  /** JavaFX ignores the request while the log is hidden. */
  private void focusSearch(KeyEvent event) {
    if (FIND.match(event)) {
      search.requestFocus();
    }
  }

  private String copied(Shown row) {
    String origin = texts.formats().time(row.line().at()) + " " + row.line().nodeId() + " ";
    return Words.safe(ofManyNodes ? origin : "") + Words.safeLine(row.text());
  }

  /** A card with the search above the lines. */
  public PanelCard card() {
    PanelCard known = card;
    if (known == null) {
      VBox.setVgrow(list, Priority.ALWAYS);
      VBox body = new VBox(search, list);
      body.getStyleClass().add("log-body");
      known = new PanelCard(texts.get(key)).tools(state, copyAll).body(body);
      card = known;
    }
    return known;
  }

  /** The lines alone, for a card that also shows other things. */
  public Node lines() {
    return list;
  }

  /** The controls that belong to {@link #lines}. */
  public List<Node> tools() {
    search.setPrefWidth(SEARCH_WIDTH);
    return List.of(state, search, copyAll);
  }

  /** Replaces the text of the empty list. */
  public void setHint(String hint) {
    ((Label) list.getPlaceholder()).setText(hint);
  }

  /** Says whether new lines can follow. */
  public void setLive(boolean now) {
    if (live != now) {
      live = now;
      version = -1;
      refresh();
    }
  }

  public void show(LogBuffer next) {
    selection.changed();
    searching = null;
    buffer = next;
    version = -1;
    search.clear();
    list.reset();
    refresh();
  }

  public void refresh() {
    if (buffer.version() != version && searching == null) {
      startSearch();
    }
  }

  private void startSearch() {
    LogSearch query = LogSearch.of(search.getText());
    RunningTask earlier = searching;
    if (earlier != null) {
      earlier.cancel();
    }
    LogBuffer from = buffer;
    long at = from.version();
    searching =
        tasks.start(
            selection.guard(
                BackgroundTask.unlisted(texts.get("run.log.search"), p -> query.find(from.lines()))
                    .onSuccess(found -> showResult(query, found, at))
                    .onFailure(failure -> searching = null)));
  }

  private void showResult(LogSearch query, List<Shown> lines, long at) {
    searching = null;
    version = at;
    list.update(lines);
    long hits = lines.stream().filter(Shown::found).count();
    String following = live ? texts.get("run.log.following") : "";
    state.setText(
        query.pattern() == null
            ? following
            : texts.get("run.log.found", texts.formats().integer(hits)));
    refresh();
  }

  /** A row with the time and the message, coloured by its level. */
  private final class Line extends ListCell<Shown> {
    private final Label at = LabelFactory.of("", "log-time");
    private final Label node = LabelFactory.of("", "log-time");
    private final Label message = LabelFactory.of("", "log-text");
    private final HBox row = ofManyNodes ? new HBox(at, node, message) : new HBox(at, message);

    Line() {
      at.setMinWidth(Label.USE_PREF_SIZE);
      node.setMinWidth(NODE);
      node.setPrefWidth(NODE);
      row.getStyleClass().add("log-row");
      message.setMinWidth(Label.USE_PREF_SIZE);
    }

    @Override
    protected void updateItem(@Nullable Shown item, boolean empty) {
      super.updateItem(item, empty);
      pseudoClassStateChanged(NEIGHBOUR, item != null && !item.found());
      if (empty || item == null) {
        setGraphic(null);
        return;
      }
      LogLine line = item.line();
      at.setText(texts.formats().time(line.at()));
      node.setText(line.nodeId());
      message.setText(Words.safeLine(item.text()));
      message.getStyleClass().setAll("label", "log-text", "log-" + tone(line));
      setGraphic(row);
    }
  }

  private static String tone(LogLine line) {
    boolean problem = line.level().equals("ERROR") || line.level().equals("WARN");
    return problem ? line.level().toLowerCase(Locale.ROOT) : "plain";
  }
}
