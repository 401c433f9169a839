package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/**
 * Charts beside the table of runs: the curves of some runs, and a result over a setting. They draw
 * only while they are visible.
 */
final class ListedRunsCharts implements AutoCloseable {
  private static final Duration DRAWING_DELAY = Duration.millis(100);

  private final RunCurves curves;
  private final ChartedRuns charted;
  private final SharedChartSettings chartSettings = new SharedChartSettings();
  private final ChartFactory factory;
  private final ComparisonCharts charts;
  private final List<Node> titledCharts;
  private final StackPane both = new StackPane();
  private final RunScatterView scatter;
  private final PanelCard card;
  private final PauseTransition drawing = new PauseTransition(DRAWING_DELAY);
  private List<RunView> matching = List.of();
  private boolean active;
  private boolean curvesChosen;

  ListedRunsCharts(
      PageContext context, RunSettings settings, RunCurves curves, ChartedRuns charted) {
    Translations texts = context.texts();
    this.curves = curves;
    this.charted = charted;
    this.factory = new ChartFactory(context, chartSettings);
    this.charts = ComparisonCharts.of(factory, texts.get("runs.curves.empty"));
    this.scatter = new RunScatterView(context, settings);
    CardTabs tabs = new CardTabs();
    this.card = new PanelCard(tabs);
    this.titledCharts = List.of(titled(charts.loss()), titled(charts.score()));
    drawing.setOnFinished(event -> drawCurves());
    arrange(false);
    tabs.add(texts.get("runs.curves"), () -> choose(both, true));
    tabs.add(texts.get("runs.scatter"), () -> choose(scatter, false));
    tabs.select(0);
    curves.loads().addListener((o, before, now) -> requestDrawing());
    charted.coloursProperty().addListener((o, before, now) -> requestDrawing());
  }

  /** Puts the charts beside or above one another. */
  void arrange(boolean beside) {
    boolean already = !both.getChildren().isEmpty() && both.getChildren().get(0) instanceof HBox;
    if (both.getChildren().isEmpty() || already != beside) {
      Pane pane = beside ? new HBox(16) : new VBox(6);
      pane.getChildren().addAll(titledCharts);
      both.getChildren().setAll(pane);
    }
  }

  private static Node titled(LiveChart chart) {
    VBox box = new VBox(4, chart.titling(LabelFactory.caption("")), chart);
    VBox.setVgrow(chart, Priority.ALWAYS);
    VBox.setVgrow(box, Priority.ALWAYS);
    HBox.setHgrow(box, Priority.ALWAYS);
    return box;
  }

  private void choose(Node content, boolean areCurves) {
    curvesChosen = areCurves;
    card.tools(areCurves ? factory.buttons().toArray(Node[]::new) : new Node[0]).body(content);
    refresh();
  }

  Node node() {
    return card;
  }

  void setActive(boolean now) {
    active = now;
    refresh();
  }

  /** Takes the runs of the table's rows in order, and all matching runs, also those in groups. */
  void show(Supplier<Stream<RunView>> inTable, List<RunView> all) {
    matching = all;
    charted.update(() -> inTable.get().filter(run -> run.startedAt() != null));
    refresh();
  }

  private void refresh() {
    charts.setActive(active && curvesChosen);
    if (active && curvesChosen) {
      requestDrawing();
    } else if (active) {
      scatter.show(matching);
    }
  }

  /** Draws once after several changes: after a sorting, ten curves arrive one after the other. */
  private void requestDrawing() {
    if (active && curvesChosen) {
      // Asking again puts them ahead of the curves of rows that scroll by.
      charted.runs().forEach(curves::of);
      drawing.play();
    }
  }

  private void drawCurves() {
    if (active && curvesChosen) {
      charts.show(loadedCurves());
    }
  }

  private List<ComparisonCharts.Curves> loadedCurves() {
    List<ComparisonCharts.Curves> all = new ArrayList<>();
    for (RunView run : charted.runs()) {
      RunCurves.Loaded telemetry = curves.of(run).get();
      Integer colour = charted.colours().get(run.runId());
      if (telemetry != null && colour != null) {
        all.add(
            new ComparisonCharts.Curves(
                run, colour, telemetry.trainingLoss(), telemetry.validationScore()));
      }
    }
    return all;
  }

  @Override
  public void close() {
    drawing.stop();
    charts.close();
  }
}
