package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ChartFrame;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.ValueAxisRange;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.curves.ChartFactory;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javafx.animation.PauseTransition;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.image.Image;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.stage.FileChooser;
import javafx.util.Duration;
import javafx.util.Subscription;
import javax.imageio.ImageIO;

/** The chart of one metric of all compared runs. It exists only while it can be seen. */
final class MetricChartCard extends VBox implements AutoCloseable {
  private static final double PICTURE_WIDTH = 1_000;
  private static final double PICTURE_HEIGHT = 520;

  /** The other charts wait so long after a zoom, so that the one in use gets its values first. */
  private static final Duration ZOOM_DELAY = Duration.millis(300);

  private final PageContext context;
  private final Translations texts;
  private final String name;
  private final LiveChart chart;
  private final MetricCurves curves;
  private final Label title = LabelFactory.of("", "card-title");
  private final Label best = LabelFactory.of("", "card-note");
  private final Label problem = LabelFactory.optional("compare-problem");
  private final PauseTransition afterZoom = new PauseTransition(ZOOM_DELAY);
  private final Subscription zooms;
  private MetricNames names;
  private List<LegendEntry> entries = List.of();

  /**
   * @param x as in a {@link SeriesQuery}
   * @param axes the choices for x
   */
  MetricChartCard(
      ChartFactory factory, String name, String x, Button resize, Supplier<List<MenuItem>> axes) {
    this.context = factory.context();
    this.texts = context.texts();
    this.name = name;
    this.names = new MetricNames(texts, List.of());
    this.curves = new MetricCurves(context, name, x, this::draw);
    this.chart = factory.chart(config());
    this.zooms = chart.settings().zoom().subscribe((before, now) -> zoomed());
    afterZoom.setOnFinished(event -> load());
    best.setTooltip(new Tooltip(texts.get("compare.bestLast")));
    best.setPrefWidth(0);
    best.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(best, Priority.ALWAYS);
    HBox head = LabelFactory.line(4, chart.titling(title), best, menu(axes), resize);
    head.getStyleClass().add("compare-chart-head");
    setVgrow(chart, Priority.ALWAYS);
    getStyleClass().addAll("run-card", "compare-chart");
    getChildren().addAll(head, problem, chart);
    chart.setActive(true);
  }

  private MenuButton menu(Supplier<List<MenuItem>> axes) {
    MenuButton menu = new MenuButton();
    menu.setAccessibleText(texts.get("compare.more", name));
    menu.setTooltip(new Tooltip(menu.getAccessibleText()));
    Buttons.fillOnShowing(
        menu,
        () ->
            List.of(
                new Menu(texts.get("compare.axis.own"), null, axes.get().toArray(MenuItem[]::new)),
                Buttons.menuItem(texts.get("compare.savePicture"), this::savePicture),
                Buttons.menuItem(texts.get("compare.saveCsv"), this::saveCsv)));
    return menu;
  }

  private LiveChart.Config config() {
    String hint = texts.get(curves.hasNoValues() ? "compare.noValues" : "script.media.loading");
    return names.isShare(name)
        ? new LiveChart.Config(
            names.title(name),
            "",
            hint,
            ValueAxisRange.SHARE,
            new ScoreTexts(texts, ScoreMetric.ACCURACY)::value,
            false)
        : new LiveChart.Config(
            names.title(name),
            "",
            hint,
            ValueAxisRange.FITTING,
            new ScriptTexts(texts)::value,
            true);
  }

  /** Call it each second, and when the runs or the size have changed. */
  void show(MetricNames nextNames, List<LegendEntry> nextEntries) {
    names = nextNames;
    if (!nextEntries.equals(entries)) {
      entries = nextEntries;
      draw();
    }
    best.setText(names.best(name).map(this::lastValue).orElse(""));
    load();
  }

  private String lastValue(RunView run) {
    double last = Objects.requireNonNull(run.metrics().get(name)).last();
    return texts.get("compare.leader", config().valueFormat().apply(last), RunTexts.name(run));
  }

  private void zoomed() {
    if (chart.isFocused() || chart.isHover() || chart.settings().zoom().get() == null) {
      load();
    } else {
      afterZoom.playFromStart();
    }
  }

  private void load() {
    AxisRange zoom = chart.settings().zoom().get();
    ChartFrame frame = chart.frame();
    AxisRange shown =
        zoom == null || frame == null || frame.isEmpty() ? zoom : zoom.within(frame.fullRange());
    curves.load(names.having(name).toList(), shown, getWidth() - 100);
  }

  private void draw() {
    problem.setText(curves.failure().map(it -> FailureMessage.of(texts, it).happened()).orElse(""));
    chart.configure(config());
    chart.setSeries(curves.series(entries));
  }

  void focus() {
    chart.requestFocus();
  }

  private void saveCsv() {
    SeriesQuery query = curves.query();
    if (query != null) {
      save("compare.saveCsv", "csv", file -> MetricCurves.saveCsv(context, query, file));
    }
  }

  private void savePicture() {
    var picture = SwingFXUtils.fromFXImage(picture(), null);
    save(
        "compare.savePicture",
        "png",
        file -> {
          try (OutputStream out = Files.newOutputStream(file)) {
            ImageIO.write(picture, "png", out);
          }
        });
  }

  /** The chart in a size for documents, with its title and a legend. */
  Image picture() {
    FlowPane legend = new FlowPane(16, 4);
    legend.setPrefWrapLength(PICTURE_WIDTH);
    for (ChartSeries series : curves.series(entries)) {
      Label label = LabelFactory.of(series.name(), "legend-name");
      label.setGraphic(new Circle(4, context.activeTheme().palette().series(series.colour())));
      legend.getChildren().add(label);
    }
    Node plot = chart.copy(PICTURE_WIDTH, PICTURE_HEIGHT);
    VBox sheet = new VBox(LabelFactory.of(title.getText(), "card-title"), legend, plot);
    sheet.getStyleClass().add("compare-picture");
    ComparePage.addStyles(sheet);
    Scene scene = new Scene(sheet);
    StyleSheets.apply(scene, context.activeTheme().theme().get());
    return scene.snapshot(null);
  }

  private interface FileWriting {
    void to(Path file) throws IOException;
  }

  private void save(String key, String extension, FileWriting writing) {
    FileChooser chooser = FileChoosers.file(texts.get(key));
    chooser.setInitialFileName(name.replaceAll("[^\\p{L}\\p{N}_]+", "-") + "." + extension);
    File file = FileChoosers.save(chooser, getScene().getWindow());
    if (file != null) {
      context.perform(
          chooser.getTitle(),
          () -> writing.to(file.toPath()),
          () -> context.succeeded(texts.get("compare.saved"), file.toString()));
    }
  }

  @Override
  public void close() {
    zooms.unsubscribe();
    afterZoom.stop();
    chart.close();
  }
}
