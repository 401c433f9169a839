package io.trainyard.desktop.page.compare;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;

/** The commits and the uncommitted changes of two scripts, side by side. */
final class CodeComparison extends VBox {
  private final PageContext context;
  private final Translations texts;
  private final Selection selection = new Selection();
  private final Label verdict = LabelFactory.wrapped("");
  private final Column left;
  private final Column right;
  private List<LegendEntry> scripts = List.of();

  CodeComparison(PageContext context) {
    super(12);
    this.context = context;
    this.texts = context.texts();
    this.left = new Column();
    this.right = new Column();
    verdict.setId("code-verdict");
    HBox columns = new HBox(12, left.card, right.card);
    setVgrow(columns, Priority.ALWAYS);
    getChildren().addAll(verdict, columns);
  }

  void show(List<LegendEntry> next) {
    if (!next.equals(scripts)) {
      scripts = next;
      if (next.size() > 1) {
        left.run = next.contains(left.run) ? left.run : next.getFirst();
        right.run =
            next.contains(right.run) && !left.run.equals(right.run)
                ? right.run
                : next.get(next.getFirst().equals(left.run) ? 1 : 0);
        load();
      }
    }
  }

  private void load() {
    String one = left.begin();
    String other = right.begin();
    verdict.setText(texts.get("script.media.loading"));
    selection.changed();
    context.start(
        selection.guard(
            BackgroundTask.unlisted(
                    one,
                    progress -> List.of(RunCode.load(context, one), RunCode.load(context, other)))
                .onSuccess(both -> loaded(both.getFirst(), both.getLast()))
                .onFailure(
                    failure -> verdict.setText(FailureMessage.of(texts, failure).happened()))));
  }

  private void loaded(RunCode one, RunCode other) {
    verdict.setText(
        one.verdict(other).stream()
            .map(key ->
                texts.get(
                    "compare.code." + key, one.commit().orElse(""), other.commit().orElse("")))
            .collect(Collectors.joining(" ")));
    left.show(one, other);
    right.show(other, one);
  }

  private final class Column {
    private final MenuButton choice = new MenuButton();
    private final Label commit = LabelFactory.of("", "card-note");
    private final Label empty = LabelFactory.placeholder("");
    private final ListView<String> lines = new ListView<>();
    private final PanelCard card = new PanelCard(choice).tools(commit).body(lines);
    private LegendEntry run = new LegendEntry("", 0, List.of());
    private Set<String> ofOther = Set.of();

    Column() {
      Buttons.fillOnShowing(
          choice,
          () ->
              scripts.stream()
                  .map(entry ->
                      Buttons.menuItem(
                          entry.label(),
                          () -> {
                            run = entry;
                            load();
                          }))
                  .toList());
      choice.setMnemonicParsing(false);
      choice.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
      lines.setPlaceholder(empty);
      lines.getStyleClass().add("compare-diff");
      lines.accessibleTextProperty().bind(choice.textProperty());
      lines.setCellFactory(list -> new LineCell());
      Nodes.fillWidth(card);
      card.setPrefWidth(0);
    }

    /** Empties it, and returns the id of its run. */
    String begin() {
      choice.setText(run.label());
      choice.setGraphic(new Circle(4, context.activeTheme().palette().series(run.colour())));
      commit.setText("");
      empty.setText("");
      lines.getItems().clear();
      return run.runIds().getFirst();
    }

    void show(RunCode code, RunCode other) {
      ofOther = Set.copyOf(other.changes());
      commit.setText(
          code.commit()
              .map(hash -> texts.get("compare.code.commit", RunTexts.shortId(hash)))
              .orElse(""));
      boolean unknown = code.commit().isEmpty() || code.lacksChanges();
      empty.setText(texts.get(unknown ? "compare.code.unknown" : "compare.code.clean"));
      lines.getItems().setAll(code.changes());
    }

    private final class LineCell extends ListCell<String> {
      @Override
      protected void updateItem(@Nullable String item, boolean isEmpty) {
        super.updateItem(item, isEmpty);
        String line = item == null ? "" : item;
        setText(line.replace("\t", "    "));
        boolean head = line.matches("(diff |index |@@|\\+\\+\\+ |--- ).*");
        Nodes.mark(this, "diff-head", head);
        Nodes.mark(this, "diff-added", !head && line.startsWith("+"));
        Nodes.mark(this, "diff-removed", !head && line.startsWith("-"));
        Nodes.mark(this, "diff-own", !ofOther.contains(line));
      }
    }
  }
}
