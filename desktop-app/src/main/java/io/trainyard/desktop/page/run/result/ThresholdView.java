package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.contract.score.ThresholdCurve.Point;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.PlainChart;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * For two classes: the ROC and the precision-recall curve, and a threshold that the user moves
 * along them and stores with the model.
 */
final class ThresholdView extends HBox {
  private static final double CONTROLS_WIDTH = 260;
  private static final double MAX_CHART_HEIGHT = 340;
  private static final double MIN_THRESHOLD = 0.0001;
  private static final List<Double> AXIS_VALUES = List.of(0.0, 0.5, 1.0);

  private final Translations texts;
  private final ResultViewModel viewModel;
  private final PlainChart roc;
  private final PlainChart precision;

  /** Counts the points of the curve, which are dense where the probabilities are. */
  private final Slider slider = new Slider();

  private final Label rule = LabelFactory.wrapped("", "medium");
  private final Label effect = LabelFactory.wrapped("", "muted");
  private final Label stored = LabelFactory.caption("");
  private final Button store;
  private @Nullable ThresholdCurve curve;
  private List<ClassFigures> classes = List.of();
  private List<Point> points = List.of();

  ThresholdView(ResultViewModel viewModel, Translations texts, ActiveTheme theme) {
    super(16);
    this.texts = texts;
    this.viewModel = viewModel;
    this.roc = PlainChart.ofCurve(theme);
    this.precision = PlainChart.ofCurve(theme);
    this.store =
        Buttons.of(
            texts.get("result.threshold.store"),
            () -> viewModel.storeThreshold(point().threshold()));
    build();
    slider.valueProperty().addListener((o, before, now) -> update());
    viewModel.threshold().addListener((o, before, now) -> showStored());
    viewModel.busy().addListener((o, before, now) -> update());
  }

  private void build() {
    slider.setId("threshold");
    slider.setBlockIncrement(1);
    slider.setAccessibleText(texts.get("result.tab.threshold"));
    store.setId("store-threshold");
    store.getStyleClass().add("small");
    VBox controls = new VBox(8, rule, slider, effect, LabelFactory.line(10, store, stored));
    controls.setMinSize(CONTROLS_WIDTH, 0);
    controls.setMaxWidth(CONTROLS_WIDTH);
    for (PlainChart chart : List.of(roc, precision)) {
      chart.setPrefWidth(CONTROLS_WIDTH);
      chart.setMaxHeight(MAX_CHART_HEIGHT);
      setHgrow(chart, Priority.ALWAYS);
    }
    getChildren().addAll(controls, roc, precision);
  }

  void show(ThresholdCurve next, List<ClassFigures> figures) {
    curve = null;
    classes = figures;
    points =
        next.points().stream()
            .filter(point ->
                point.threshold() >= MIN_THRESHOLD && point.threshold() <= 1 - MIN_THRESHOLD)
            .toList();
    slider.setMax(points.size() - 1);
    curve = points.isEmpty() ? null : next;
    showStored();
  }

  private void showStored() {
    slider.setValue(
        (double)
            points.stream()
                .filter(point -> point.threshold() < viewModel.threshold().get())
                .count());
    update();
  }

  private Point point() {
    return points.get((int) Math.round(slider.getValue()));
  }

  /** With the digits that the threshold has, such as 4.5 %. */
  private String percent(double threshold) {
    int decimals = BigDecimal.valueOf(threshold).movePointRight(2).stripTrailingZeros().scale();
    return texts.formats().percent(threshold, Math.max(0, decimals));
  }

  private void update() {
    ThresholdCurve shown = curve;
    if (shown == null) {
      return;
    }
    LocalFormats formats = texts.formats();
    Point at = point();
    rule.setText(
        texts.get("result.threshold.rule", shown.thresholdClass(), percent(at.threshold())));
    effect.setText(
        texts.get(
            "result.threshold.effect",
            shown.positive(),
            formats.percent(at.recall()),
            at.givesPositive() ? formats.percent(at.precision()) : LocalFormats.NONE,
            ScoreTexts.usual(texts).value(at.accuracy()),
            at.found(classes),
            at.falseAlarms(classes)));
    stored.setText(texts.get("result.threshold.stored", percent(viewModel.threshold().get())));
    Nodes.setShown(store, viewModel.refusal().isEmpty());
    store.setDisable(viewModel.busy().get() || at.threshold() == viewModel.threshold().get());
    draw(shown, at);
  }

  private void draw(ThresholdCurve shown, Point at) {
    Function<Point, Point2D> onRoc =
        point -> new Point2D(point.falsePositiveRate(), point.recall());
    Function<Point, Point2D> onPrecision = point -> new Point2D(point.recall(), point.precision());
    roc.show(
        new PlainChart.Content(
            axis("result.threshold.falseAlarms", 0),
            axis("result.threshold.roc", shown.rocArea()),
            shown.points().stream().map(onRoc).toList(),
            List.of(onRoc.apply(at)),
            List.of(Point2D.ZERO, new Point2D(1, 1))));
    precision.show(
        new PlainChart.Content(
            axis("result.classes.recall", 0),
            axis("result.threshold.precision", shown.averagePrecision()),
            shown.points().stream().filter(Point::givesPositive).map(onPrecision).toList(),
            Stream.of(at).filter(Point::givesPositive).map(onPrecision).toList(),
            List.of()));
  }

  private ItemAxis axis(String key, double area) {
    return ItemAxis.ofNumbers(
        texts.get(key, texts.formats().fixed(area, 2)), AXIS_VALUES, texts.formats()::percent);
  }
}
