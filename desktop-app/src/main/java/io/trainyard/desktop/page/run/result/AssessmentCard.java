package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.label.LabelPresenter;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.change.ItemBrowser;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;

/** Explains the mistakes of a model, with one tab for each part of its assessment. */
final class AssessmentCard {
  private final Translations texts;
  private final ResultViewModel viewModel;
  private final CardTabs choice = new CardTabs();
  private final PanelCard card = new PanelCard(choice);
  private final Map<Tab, ToggleButton> tabs = new EnumMap<>(Tab.class);
  private final ForecastView forecast;
  private final NumberErrorsView errors;
  private final ClassFiguresView classes;
  private final ItemBrowser mistakes;
  private final WorstPicturesView worstPictures;
  private LabelKind label = LabelPresenters.USUAL;
  private final ImportanceView columns;
  private final Label members = LabelFactory.wrapped("", "muted");
  private final ThresholdView threshold;
  private final ConfusionView confusion;

  private enum Tab {
    FORECAST,
    BACKTESTS,
    ERRORS,
    CLASSES,
    MISTAKES,
    COLUMNS,
    THRESHOLD,
    CONFUSION,
    MEMBERS
  }

  AssessmentCard(ResultViewModel viewModel, DatasetChanges changes) {
    PageContext context = changes.context();
    this.viewModel = viewModel;
    this.texts = context.texts();
    this.forecast = new ForecastView(context);
    this.errors = new NumberErrorsView(texts, context.activeTheme());
    this.classes = new ClassFiguresView(changes);
    this.mistakes = new ItemBrowser(changes);
    this.worstPictures = new WorstPicturesView(texts);
    this.columns = new ImportanceView(texts);
    this.threshold = new ThresholdView(viewModel, texts, context.activeTheme());
    this.confusion = new ConfusionView(viewModel, changes);
    for (Tab tab : Tab.values()) {
      String word = tab.name().toLowerCase(Locale.ROOT);
      tabs.put(tab, choice.add(texts.get("result.tab." + word), () -> card.body(content(tab))));
      button(tab).setId("result-" + word);
    }
    button(Tab.MISTAKES).setOnAction(event -> mistakes.focusFirst());
  }

  PanelCard node() {
    return card;
  }

  private Node content(Tab tab) {
    return switch (tab) {
      case FORECAST -> forecast.drawing(ForecastSketch::ofForecast);
      case BACKTESTS -> forecast.drawing(ForecastSketch::ofBacktests);
      case ERRORS -> errors;
      case CLASSES -> classes;
      case MISTAKES -> label.hasBoxes() ? worstPictures : mistakes;
      case COLUMNS -> columns;
      case MEMBERS -> new VBox(members);
      case THRESHOLD -> threshold;
      case CONFUSION -> confusion;
    };
  }

  void showLoading() {
    showOnly(LabelFactory.muted(texts.get("result.loading")));
  }

  void showFailure(Exception failure) {
    showOnly(
        new VBox(
            10,
            LabelFactory.wrapped(FailureMessage.of(texts, failure).happened(), "danger-text"),
            Buttons.of(texts.get("models.retry"), viewModel::load)));
  }

  private void showOnly(Node message) {
    tabs.values().forEach(tab -> Nodes.setShown(tab, false));
    card.tools().body(message);
  }

  /** Shows an assessment from its first tab on, or stays at the threshold that has changed it. */
  void show(RunView run, Assessment assessment) {
    boolean stays =
        assessment.curve() != null
            && button(Tab.THRESHOLD).isVisible()
            && button(Tab.THRESHOLD).isSelected();
    showOnly(LabelFactory.muted(texts.get("result.nothing")));
    label = LabelType.kindOf(run.scoreMetric());
    showForecasts(run, assessment);
    Estimate estimate = assessment.estimate();
    if (offer(Tab.ERRORS, !assessment.points().isEmpty()) && estimate != null) {
      errors.show(assessment.points(), estimate);
    }
    ThresholdCurve curve = assessment.curve();
    offer(Tab.THRESHOLD, curve != null);
    if (curve != null) {
      threshold.show(curve, assessment.classes());
    }
    offer(Tab.COLUMNS, !assessment.importance().isEmpty());
    columns.show(assessment.importance(), run.scoreMetric());
    showClasses(run, assessment);
    showMistakes(run, assessment);
    members.setText(new EstimateTexts(texts).members(assessment).orElse(""));
    offer(Tab.MEMBERS, !members.getText().isEmpty());
    tabs.keySet().stream()
        .filter(tab -> button(tab).isVisible() && (!stays || tab == Tab.THRESHOLD))
        .findFirst()
        .ifPresent(this::select);
  }

  private void showForecasts(RunView run, Assessment assessment) {
    List<ForecastChart> charts = assessment.forecasts();
    offer(Tab.BACKTESTS, charts.stream().anyMatch(chart -> !chart.backtests().isEmpty()));
    if (offer(Tab.FORECAST, !charts.isEmpty())) {
      forecast.show(run, assessment);
      card.tools(forecast.tools());
    }
  }

  private void showClasses(RunView run, Assessment assessment) {
    boolean hasClasses = offer(Tab.CLASSES, !assessment.classes().isEmpty());
    LabelPresenter presenter = LabelPresenters.of(label);
    button(Tab.CLASSES).setText(presenter.text(texts, "result.tab.classes"));
    classes.show(assessment, List.of(), presenter);
    if (hasClasses && !label.hasBoxes()) {
      viewModel.loadSamples(samples -> classes.show(assessment, samples, presenter));
    }
    offer(Tab.CONFUSION, hasClasses && label.isOneClass() && confusion.show(run, assessment));
  }

  private void showMistakes(RunView run, Assessment assessment) {
    boolean any = assessment.mistakes().total() + assessment.doubtfulLabels().total() > 0;
    if (label.hasBoxes()) {
      worstPictures.show(assessment);
    }
    mistakes.show(
        offer(Tab.MISTAKES, any) && !label.hasBoxes()
            ? Objects.requireNonNullElse(run.datasetId(), "")
            : "",
        assessment.classes().stream().map(ClassFigures::name).toList(),
        ItemFilter.ofModel(run.runId(), ItemFilter.Only.MISTAKES));
  }

  void openMistakes() {
    open(Tab.MISTAKES);
  }

  void openThreshold() {
    open(Tab.THRESHOLD);
  }

  private void open(Tab tab) {
    if (button(tab).isVisible()) {
      select(tab);
      button(tab).requestFocus();
    }
  }

  private boolean offer(Tab tab, boolean offered) {
    Nodes.setShown(button(tab), offered);
    return offered;
  }

  private void select(Tab tab) {
    button(tab).setSelected(true);
    // The tab may be selected already, from another run.
    card.body(content(tab));
  }

  private ToggleButton button(Tab tab) {
    return Objects.requireNonNull(tabs.get(tab));
  }
}
