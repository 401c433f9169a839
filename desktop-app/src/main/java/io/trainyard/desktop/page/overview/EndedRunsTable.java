package io.trainyard.desktop.page.overview;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.runs.RunEntry;
import io.trainyard.desktop.page.runs.RunEntryTexts;
import io.trainyard.desktop.page.runs.RunGroup;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import javafx.geometry.HPos;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** The runs and searches that have ended most recently. */
final class EndedRunsTable {
  private static final int ROW_HEIGHT = 37;

  private final PageContext context;
  private final Translations texts;
  private final RunEntryTexts entryTexts;
  private final GridPane grid = new GridPane();

  EndedRunsTable(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.entryTexts = new RunEntryTexts(texts);
    grid.setHgap(16);
    for (HPos align :
        List.of(HPos.LEFT, HPos.LEFT, HPos.LEFT, HPos.RIGHT, HPos.RIGHT, HPos.LEFT, HPos.RIGHT)) {
      ColumnConstraints column = new ColumnConstraints();
      column.setHalignment(align);
      grid.getColumnConstraints().add(column);
    }
    grid.getColumnConstraints().get(0).setHgrow(Priority.ALWAYS);
    grid.getColumnConstraints().get(0).setMinWidth(90);
  }

  GridPane node() {
    return grid;
  }

  void show(List<RunEntry> entries) {
    ClickableNode.updateKeepingFocus(grid, () -> fill(entries));
  }

  private void fill(List<RunEntry> entries) {
    grid.getChildren().clear();
    header();
    for (int i = 0; i < entries.size(); i++) {
      line(2 * i + 2, entries.get(i));
    }
  }

  private void header() {
    String[] titles = {
      texts.get("overview.column.run"),
      texts.get("overview.column.model"),
      texts.get("overview.column.dataset"),
      new EstimateTexts(texts).heading(),
      texts.get("overview.column.took"),
      texts.get("overview.column.state"),
      ""
    };
    for (int i = 0; i < titles.length; i++) {
      Label title = whole(LabelFactory.caption(titles[i]));
      title.setMinHeight(28);
      grid.add(title, i, 0);
    }
    grid.add(rule(), 0, 1, titles.length, 1);
  }

  /** The line of a search shows the result of its best trial. */
  private void line(int row, RunEntry entry) {
    LocalFormats formats = texts.formats();
    RunView run = entry.run();

    Instant now = context.clock().instant();
    grid.add(name(entry), 0, row);
    grid.add(modelType(run), 1, row);
    String dataset = context.connection().snapshot().get().datasets().of(run);
    grid.add(new Label(dataset), 2, row);

    grid.add(whole(new Label(new EstimateTexts(texts).figure(run))), 3, row);
    String took = entryTexts.duration(entry, now).map(formats::duration).orElse(LocalFormats.NONE);
    grid.add(whole(new Label(took)), 4, row);
    StatePill state = new StatePill();
    entryTexts.showState(entry, state);
    grid.add(state, 5, row);
    grid.add(whole(LabelFactory.caption(formats.ago(entry.endedAt(), now))), 6, row);
    grid.add(rule(), 0, row + 1, 7, 1);
  }

  /** The name of an encoder would make the table wider than the window. */
  private Label modelType(RunView run) {
    Label type =
        whole(new Label(new RunTexts(texts).withTrees(run.model().name(), run.hasTrees())));
    type.setTooltip(new Tooltip(new RunTexts(texts).model(run)));
    return type;
  }

  /** The name opens the run or the search. */
  private Label name(RunEntry entry) {
    RunGroup group = entry.group();
    Label name = LabelFactory.strong(entryTexts.title(entry));
    if (group != null) {
      name.setGraphic(whole(LabelFactory.caption(entryTexts.size(group))));
      name.setContentDisplay(ContentDisplay.RIGHT);
    }
    name.setMinHeight(ROW_HEIGHT);
    name.getStyleClass().add("pickable");
    name.setId(entry.id());
    ClickableNode.makeClickable(
        name,
        entryTexts.title(entry) + ", " + entryTexts.state(entry),
        () ->
            entry
                .searchId()
                .ifPresentOrElse(
                    context.navigation()::openSearch,
                    () -> context.navigation().openRun(entry.id())));
    return name;
  }

  /** Only the names of runs and datasets may be shortened. */
  private static Label whole(Label label) {
    label.setMinWidth(Region.USE_PREF_SIZE);
    return label;
  }

  private static Region rule() {
    Region rule = new Region();
    rule.setStyle("-fx-background-color: -ty-line-soft;");
    rule.setMinHeight(1);
    rule.setMaxHeight(1);
    return rule;
  }
}
