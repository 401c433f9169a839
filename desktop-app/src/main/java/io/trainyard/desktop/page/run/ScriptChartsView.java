package io.trainyard.desktop.page.run;

import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ChartPreferences;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.text.Translations;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;

/** The charts of a script's metrics, four at a time, with a filter and pages if there are more. */
final class ScriptChartsView extends VBox implements AutoCloseable {
  private static final int COLUMNS = 2;
  private static final int CHARTS = 4;

  private final Translations texts;
  private final SharedChartSettings settings = new SharedChartSettings();
  private final ChartPreferences preferences;
  private final List<MetricCard> cards;
  private final GridPane grid = new GridPane(16, 14);
  private final TextField filter = new TextField();
  private final Label place = LabelFactory.of("", "card-note");
  private final Button previous;
  private final Button next;
  private final HBox pager;
  private ScriptCurves curves = new ScriptCurves();
  private List<String> names = List.of();
  private List<MetricGroup> groups = List.of();
  private long origin;
  private int first;
  private boolean active;

  /** The further controls stand at the start of the tool bar. */
  ScriptChartsView(PageContext context, Node... further) {
    super(4);
    this.texts = context.texts();
    this.preferences = new ChartPreferences(context.preferences(), "script.view", settings);
    ChartFactory factory = new ChartFactory(context, settings);
    this.cards = Stream.generate(() -> new MetricCard(factory)).limit(CHARTS).toList();
    this.previous =
        Buttons.icon(
            Material2AL.CHEVRON_LEFT, texts.get("script.previous"), () -> turnTo(first - CHARTS));
    this.next =
        Buttons.icon(
            Material2AL.CHEVRON_RIGHT, texts.get("script.next"), () -> turnTo(first + CHARTS));
    this.pager = LabelFactory.line(8, filter, previous, next, place);
    next.setId("metrics-next");
    filter.setId("metrics-filter");
    filter.setPromptText(texts.get("script.filter"));
    filter.setAccessibleText(texts.get("script.filter"));
    filter.textProperty().addListener(any -> turnTo(0));
    setVgrow(grid, Priority.ALWAYS);
    HBox start = LabelFactory.line(8, further);
    start.getChildren().add(pager);
    getChildren().addAll(grid, factory.toolBar(start));
  }

  /** Call it often: it takes new names and the latest values. */
  void show(ScriptCurves now, long originMillis) {
    if (!now.equals(curves)) {
      curves = now;
      names = List.of();
      groups = List.of();
      filter.clear();
      settings.reset();
      turnTo(0);
    }
    origin = originMillis;
    List<String> logged = now.names();
    if (!logged.equals(names)) {
      names = logged;
      groups = MetricGroup.of(logged, now.loss());
      turnTo(first);
    }
    cards.forEach(card -> card.refresh(active));
  }

  private void turnTo(int wanted) {
    List<MetricGroup> found =
        groups.stream().filter(group -> group.matches(filter.getText())).toList();
    first = wanted < found.size() ? wanted : 0;
    int count = Math.min(CHARTS, found.size() - first);
    for (int i = 0; i < CHARTS; i++) {
      cards.get(i).show(curves, i < count ? found.get(first + i) : null, origin);
      cards.get(i).refresh(active);
    }
    arrange(count);
    pager.setVisible(groups.size() > CHARTS);
    previous.setDisable(first == 0);
    next.setDisable(first + count >= found.size());
    place.setText(
        count == 0
            ? texts.get("script.noMatch")
            : texts.get("script.place", first + 1, first + count, found.size()));
  }

  /** The last of an odd number of charts takes the whole width. */
  private void arrange(int count) {
    Nodes.setIfChanged(
        grid.getChildren(), cards.stream().limit(count).map(MetricCard::node).toList());
    int columns = Math.clamp(count, 1, COLUMNS);
    ColumnConstraints even = new ColumnConstraints();
    even.setPercentWidth(100.0 / columns);
    grid.getColumnConstraints().setAll(Collections.nCopies(columns, even));
    for (int i = 0; i < count; i++) {
      Region card = cards.get(i).node();

      int span = i == count - 1 ? columns - i % columns : 1;
      GridPane.setConstraints(
          card,
          i % COLUMNS,
          i / COLUMNS,
          span,
          1,
          HPos.LEFT,
          VPos.TOP,
          Priority.ALWAYS,
          Priority.ALWAYS);
    }
  }

  /** Redraws charts only while they are visible. */
  void setActive(boolean now) {
    active = now;
    cards.forEach(card -> card.refresh(now));
    if (!now) {
      preferences.save();
    }
  }

  @Override
  public void close() {
    preferences.save();
    cards.forEach(MetricCard::close);
  }
}
