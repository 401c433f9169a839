package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.internal.text.SeriesSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.chart.ForecastPlot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.model.AnswerSaving;
import io.trainyard.desktop.shared.model.ModelApi;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** The forecast or the backtests of the series that the user chooses. */
final class ForecastView extends VBox {
  private static final double CHOICE_WIDTH = 220;

  private final PageContext context;
  private final Translations texts;
  private final ComboBox<ForecastChart> series = new ComboBox<>();
  private final Label shortened = LabelFactory.caption("");
  private final Label figures = LabelFactory.optional("note-text");
  private final Map<String, String> figuresByName = new HashMap<>();
  private final Button save;
  private final HBox tools;
  private final ForecastPlot plot;
  private Function<ForecastChart, ForecastSketch> sketch = ForecastSketch::ofForecast;

  ForecastView(PageContext context) {
    super(6);
    this.context = context;
    this.texts = context.texts();
    this.plot = new ForecastPlot(texts, context.activeTheme());
    this.save = Buttons.of(Material2MZ.SAVE_ALT, texts.get("result.forecast.save"), () -> {});
    save.getStyleClass().add("small");
    series.setId("forecast-series");
    series.setAccessibleText(texts.get("result.forecast.series"));
    series.setConverter(new ChoiceNames<>(ForecastChart::name));
    series.setMaxWidth(CHOICE_WIDTH);
    series.managedProperty().bind(series.visibleProperty());
    series.valueProperty().addListener((o, before, now) -> draw());
    Label name = LabelFactory.muted(series.getAccessibleText());
    name.setLabelFor(series);
    name.visibleProperty().bind(series.visibleProperty());
    tools = LabelFactory.line(10, name, series, save);
    setVgrow(plot, Priority.ALWAYS);
    figures.setId("series-figures");
    getChildren().addAll(figures, plot, legend());
  }

  private Node legend() {
    HBox legend = LabelFactory.line(16);
    for (String key : List.of("actual", "predicted", "range")) {
      Region sample = new Region();
      sample.getStyleClass().addAll("legend-sample", key);
      Label name = LabelFactory.of(texts.get("result.forecast." + key), "legend-name");
      name.setGraphic(sample);
      legend.getChildren().add(name);
    }
    legend.getChildren().addAll(LabelFactory.spacer(), shortened);
    return legend;
  }

  /** Returns the controls for the title bar of the card. */
  Node tools() {
    return tools;
  }

  void show(RunView run, Assessment assessment) {
    List<ForecastChart> charts = assessment.forecasts();
    figuresByName.clear();
    Optional.ofNullable(assessment.estimate())
        .map(Estimate::span)
        .ifPresent(span ->
            assessment
                .series()
                .forEach(series -> figuresByName.put(series.name(), figures(series, span))));
    series.getItems().setAll(charts);
    series.getSelectionModel().selectFirst();
    series.setVisible(charts.size() > 1);
    shortened.setText(
        charts.size() < ForecastChart.MAX_SERIES
            ? ""
            : texts.get("result.forecast.largest", charts.size()));
    AnswerSaving.Content forecast =
        file -> new ModelApi(context.connection()).forecast(run.runId(), file);
    save.setOnAction(
        event -> new AnswerSaving(context).saveForecast(save, RunTexts.name(run), forecast));
  }

  private String figures(SeriesScore score, ForecastSpan span) {
    SeriesSentences words = new EstimateTexts(texts).series();
    return words.total(score, span).map(total -> total + " ").orElse("") + words.error(score, span);
  }

  /** Switches between forecast and backtests, and keeps the series. */
  Node drawing(Function<ForecastChart, ForecastSketch> next) {
    sketch = next;
    draw();
    return this;
  }

  private void draw() {
    if (series.getValue() != null) {
      figures.setText(figuresByName.getOrDefault(series.getValue().name(), ""));
      plot.show(sketch.apply(series.getValue()));
    }
  }
}
