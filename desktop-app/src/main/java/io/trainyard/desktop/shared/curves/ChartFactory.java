package io.trainyard.desktop.shared.curves;

import io.trainyard.desktop.chart.LiveChart;
import io.trainyard.desktop.chart.PointSeries.Axis;
import io.trainyard.desktop.chart.SharedChartSettings;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Creates the charts of a page and the buttons that control all of them. */
public record ChartFactory(PageContext context, SharedChartSettings chartSettings) {
  private static final double MAX_SMOOTHING = 0.99;

  public LiveChart chart(LiveChart.Config config) {
    return new LiveChart(
        config,
        chartSettings,
        context.texts(),
        context.activeTheme(),
        context.tasks().ui(),
        () -> context.preferences().get().chartsPerSecond());
  }

  /** Buttons for logarithmic scale, time axis and zoom. */
  public List<ButtonBase> buttons() {
    Translations texts = context.texts();
    ToggleButton logarithmic = new ToggleButton(texts.get("run.logarithmic"));
    logarithmic.selectedProperty().bindBidirectional(chartSettings.logarithmic());
    ToggleButton time = new ToggleButton(texts.get("run.time"));
    time.setSelected(chartSettings.axis().get() == Axis.TIME);
    time.selectedProperty()
        .addListener(
            (p, before, now) -> chartSettings.axis().set(now ? Axis.TIME : Axis.ITERATION));
    Button reset = new Button(texts.get("run.resetZoom"));
    Nodes.showWhile(reset, chartSettings.zoom().isNotNull());
    reset.setOnAction(event -> chartSettings.zoom().set(null));
    List<ButtonBase> all = List.of(logarithmic, time, reset);
    all.forEach(button -> button.getStyleClass().add("tool"));
    return all;
  }

  /** A line with the smoothing and the buttons at its end. */
  public HBox toolBar(Node start) {
    return toolBar(start, buttons());
  }

  /** The same with other buttons. */
  public HBox toolBar(Node start, List<ButtonBase> buttons) {
    Label name = LabelFactory.of(context.texts().get("run.smoothing.name"), "card-note");
    Slider slider = slider(context.texts());
    name.setLabelFor(slider);
    HBox tools = LabelFactory.line(10, name, slider);
    tools.getChildren().addAll(buttons);
    tools.setMinWidth(Region.USE_PREF_SIZE);
    HBox.setHgrow(start, Priority.ALWAYS);
    return LabelFactory.line(10, start, tools);
  }

  private Slider slider(Translations texts) {
    Slider slider = new Slider(0, MAX_SMOOTHING, chartSettings.smoothing().get());
    slider.valueProperty().bindBidirectional(chartSettings.smoothing());
    slider.setAccessibleText(texts.get("run.smoothing.name"));
    slider.setBlockIncrement(0.05);
    slider.getStyleClass().add("smoothing");
    Tooltip tooltip = new Tooltip();
    tooltip
        .textProperty()
        .bind(
            chartSettings
                .smoothing()
                .map(v -> texts.get("run.smoothing", texts.formats().fixed(v.doubleValue(), 2))));
    slider.setTooltip(tooltip);
    return slider;
  }
}
