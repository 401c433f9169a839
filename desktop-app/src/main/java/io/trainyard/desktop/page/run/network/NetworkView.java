package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.page.run.network.NetworkViewModel.Shown;
import io.trainyard.desktop.shared.explain.FiltersView;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** The tab Network: the diagram, the overview of all layers, and the charts of one. */
public final class NetworkView extends VBox implements AutoCloseable {
  private final Translations texts;
  private final NetworkViewModel viewModel;
  private final BooleanBinding seen = Nodes.seen(this);
  private final HBox picture = new HBox(24);
  private final LayerList layers;
  private final LayerCharts charts;
  private final Label title = LabelFactory.of("", "card-title");
  private final Label note = LabelFactory.of("", "card-note");
  private final Label status = LabelFactory.optional("caption");
  private final Slider time = new Slider(0, 0, 0);
  private final Label iteration = LabelFactory.of("", "card-note");
  private final CardTabs parts = new CardTabs();
  private final ToggleButton filtersTab;
  private final FiltersView filters;
  private final KeyFigureLabel parameters;
  private final PanelCard card;
  private final Node unwatched;
  private @Nullable NetworkDiagram diagram;
  private @Nullable RunNetwork network;
  private int proposedIndex;
  private AxisRange usual = LayerFigure.USUAL_UPDATE;

  public NetworkView(PageContext context, NetworkViewModel viewModel) {
    this.texts = context.texts();
    this.viewModel = viewModel;
    this.layers = new LayerList(texts);
    this.charts = new LayerCharts(context);
    Button back = Buttons.small(texts.get("network.back"), layers::close);
    back.setId("network-back");
    Nodes.showWhile(back, layers.open());
    this.parameters = new KeyFigureLabel(texts.get("layers.column.parameters"));
    this.filters = new FiltersView(context);
    this.card = new PanelCard(back, title, parts, note).tools(iteration, time);
    this.unwatched =
        new EmptyStatePanel(
            Material2AL.LAYERS,
            texts.get("script.unwatched"),
            texts.get("script.unwatched.hint"),
            new CodeLine(texts, "trainyard run -- python train.py"));
    Node table = table();
    Node pictures = Nodes.scrolling(filters);
    parts.add(texts.get("network.layers"), () -> card.body(table)).setSelected(true);
    this.filtersTab = parts.add(texts.get("network.filters"), () -> card.body(pictures));
    build();
    bind();
  }

  private Node table() {
    HBox body = new HBox(16, layers, charts);
    Nodes.fillWidth(charts);
    Nodes.showWhile(charts, layers.open());
    HBox.setHgrow(layers, Priority.SOMETIMES);
    picture.getStyleClass().add("network-picture");
    Nodes.showWhile(picture, layers.open().not());
    setVgrow(picture, Priority.ALWAYS);
    setVgrow(body, Priority.SOMETIMES);
    status.visibleProperty().bind(status.managedProperty());
    return new VBox(8, picture, body, status);
  }

  private void build() {
    setMinHeight(0);
    card.setMinHeight(0);
    setVgrow(card, Priority.ALWAYS);
    filtersTab.setId("network-filters");
    Nodes.showWhile(filtersTab, filters.visibleProperty());
    Nodes.showWhile(title, layers.open());
    Nodes.showWhile(note, layers.open());
    Nodes.showWhile(parts, layers.open().not());
    time.setId("network-time");
    time.setAccessibleText(texts.get("network.time"));
    time.setBlockIncrement(1);
    Nodes.showWhile(
        time,
        parts
            .visibleProperty()
            .and(filtersTab.selectedProperty().not())
            .and(time.maxProperty().greaterThan(0)));
    Nodes.showWhile(iteration, time.visibleProperty());
    StyleSheets.addTo(this, "page/run/network/network.css");
  }

  private void bind() {
    viewModel.shown().addListener((o, before, now) -> update());
    seen.addListener((o, before, now) -> update());
    layers.open().addListener((o, before, now) -> update());
    layers.selected().addListener((o, before, now) -> showSelected());
    time.valueProperty().addListener((o, before, now) -> showOverview());
    addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.ESCAPE && layers.open().get()) {
            layers.close();
            key.consume();
          }
        });
  }

  private void update() {
    Shown shown = viewModel.shown().get().orElse(null);
    network = shown == null ? null : shown.network();
    if (shown == null) {
      forget();
    } else if (seen.get() && (network == null || network.layers().isEmpty())) {
      Nodes.setIfChanged(getChildren(), List.of(withoutLayers(shown)));
    } else if (seen.get() && network != null) {
      show(shown.run(), network);
    }
    charts.setActive(seen.get() && layers.open().get());
  }

  private void forget() {
    diagram = null;
    parts.select(0);
    getChildren().clear();
    layers.open().set(false);
    layers.show(List.of(), Overview.EMPTY);
    time.setMax(0);
    proposedIndex = 0;
    charts.resetZoom();
  }

  private Node withoutLayers(Shown shown) {
    Exception failure = shown.failure();
    if (failure != null) {
      return new EmptyStatePanel(
          Material2AL.ERROR_OUTLINE,
          texts.get("network.failed"),
          FailureMessage.of(texts, failure).happened(),
          Buttons.small(texts.get("models.retry"), viewModel::load));
    }
    if (shown.network() != null && shown.run().script() != null) {
      return unwatched;
    }
    String key =
        shown.network() == null
            ? "network.loading"
            : shown.run().state().isTerminal() ? "network.unknown" : "network.notYet";
    return new EmptyStatePanel(Material2AL.LAYERS, texts.get(key), texts.get(key + ".hint"));
  }

  private void show(RunView run, RunNetwork now) {
    Nodes.setIfChanged(getChildren(), List.of(card));
    if (run.script() != null) {
      // The order in which modules are called does not tell how they are connected.
      Nodes.setIfChanged(picture.getChildren(), List.of(parameters));
    } else if (diagram == null) {
      diagram = new NetworkDiagram(run.training().model(), run.work().encoder().isPresent());
      Nodes.fillWidth(diagram);
      picture.getChildren().setAll(parameters, diagram);
    }
    if (diagram != null) {
      diagram.show(now.inputShape(), now.layers());
    }
    setVgrow(picture, diagram == null ? Priority.NEVER : Priority.ALWAYS);
    filters.show(run);
    usual = LayerFigure.usualUpdate(run);
    parameters.show(
        texts.formats().integer(now.layers().stream().mapToLong(LayerView::parameters).sum()));
    status.setText(layers.open().get() ? "" : status(run, now));
    moveSlider(now);
    showOverview();
    showSelected();
  }

  /** Shows the sample that a finding quotes, or else the newest, unless the user chose another. */
  private void moveSlider(RunNetwork now) {
    boolean untouched = sampleIndex() == proposedIndex;
    boolean follows = sampleIndex() == time.getMax();
    int newest = Math.max(0, now.samples().size() - 1);
    proposedIndex = now.citedSample().map(now.samples()::indexOf).orElse(newest);
    time.setMax(newest);
    time.setValue(untouched ? proposedIndex : follows ? newest : time.getValue());
  }

  /** Says why there are no figures, or whose they are and what they have shown. */
  private String status(RunView run, RunNetwork now) {
    if (now.samples().isEmpty()) {
      return texts.get(run.state().isTerminal() ? "network.unmeasured" : "network.waiting");
    }
    Optional<Hyperparameters> settings = run.asTraining().map(TrainingWork::hyperparameters);
    int folds = settings.map(Hyperparameters::folds).orElse(1);
    boolean fineTunes = settings.filter(Hyperparameters::fineTunes).isPresent();
    return Stream.of(
            now.findings().isEmpty() ? texts.get("network.healthy") : "",
            folds > 1 ? texts.get("network.folds", folds) : "",
            run.work().encoder().isEmpty()
                ? ""
                : texts.get(fineTunes ? "network.fineTuned" : "network.frozen"),
            texts.get("network.open"))
        .filter(sentence -> !sentence.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private int sampleIndex() {
    return (int) Math.round(time.getValue());
  }

  private void showOverview() {
    if (network != null) {
      Overview overview = Overview.of(texts, network, sampleIndex(), usual);
      layers.show(LayerGroup.of(network.layers()), overview);
      iteration.setText(
          texts.get("chart.step", texts.formats().integer(overview.sample().iteration())));
    }
  }

  private void showSelected() {
    LayerGroup layer = layers.selected().get();
    if (diagram != null) {
      diagram.mark(layer == null ? 0 : Objects.requireNonNullElse(layer.first().number(), 0));
    }
    if (network != null && layer != null && layers.open().get()) {
      title.setText(layer.name(network.findings()));
      note.setText(
          texts.get(
              "network.layer",
              layer.text(),
              NetworkDiagram.shapeOf(layer.first().outputShape()),
              layer.first().parameters()));
      charts.show(layer, network.samples(), usual);
    }
  }

  @Override
  public void close() {
    charts.close();
  }
}
