package io.trainyard.desktop.shared.media;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RunMedia.Series;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.shared.media.MediaViewModel.Choice;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;

/** The tab Media of a script: a list of names, and what one of them has at the slider's step. */
public final class MediaView extends HBox {
  private final Translations texts;
  private final MediaViewModel viewModel;
  private final BooleanBinding seen = Nodes.seen(this);
  private final ListView<Series> names = new ListView<>();
  private final Label title = LabelFactory.of("", "card-title");
  private final Label step = LabelFactory.of("", "card-note");
  private final Slider slider = new Slider(0, 0, 0);
  private final MediaNodes nodes;
  private final PanelCard card = new PanelCard(title).tools(step, slider);

  /** True while the controls are set from the view model, which is no choice of the user's. */
  private boolean updating;

  public MediaView(PageContext context) {
    super(16);
    this.texts = context.texts();
    this.viewModel = new MediaViewModel(context);
    this.nodes = new MediaNodes(context, title.textProperty());
    build();
    bind();
  }

  private void build() {
    names.setId("media-names");
    names.setAccessibleText(texts.get("script.media"));
    names.setCellFactory(list -> new SeriesCell());
    names.getStyleClass().add("run-card");
    Nodes.fixWidth(names, 240);
    slider.setId("media-step");
    slider.setAccessibleText(texts.get("chart.axis.step"));
    slider.setBlockIncrement(1);
    slider.setPrefWidth(280);
    step.setMinWidth(USE_PREF_SIZE);
    Nodes.showWhile(slider, slider.maxProperty().greaterThan(0));
    Nodes.fillWidth(card);
    card.setPrefWidth(0);
    card.setMinHeight(0);
    getChildren().addAll(names, card);
  }

  private void bind() {
    Node loading = LabelFactory.placeholder(texts.get("script.media.loading"));
    seen.addListener((o, before, now) -> viewModel.setSeen(now));
    viewModel.series().addListener((o, before, now) -> showChoice());
    viewModel.choice().addListener((o, before, now) -> showChoice());
    viewModel.content().subscribe(now -> card.body(now.map(nodes::of).orElse(loading)));
    names
        .getSelectionModel()
        .selectedItemProperty()
        .addListener((o, before, now) -> {
          if (!updating && now != null) {
            viewModel.choose(now);
          }
        });
    slider
        .valueProperty()
        .addListener((o, before, now) -> {
          if (!updating) {
            viewModel.chooseStep(Math.round(now.floatValue()));
          }
        });
  }

  private void showChoice() {
    updating = true;
    Nodes.setIfChanged(names.getItems(), viewModel.series().get());
    viewModel.choice().get().ifPresent(this::show);
    updating = false;
  }

  private void show(Choice choice) {
    Series series = choice.series();
    List<Series> all = names.getItems();
    names.getSelectionModel().select(all.indexOf(series));
    title.setText(series.name());
    step.setText(texts.get("script.step", texts.formats().integer(choice.step())));
    slider.setMax(series.steps().size() - 1);
    if (!slider.isValueChanging()) {
      slider.setValue(choice.index());
    }
  }

  /** Whether the run has any media. */
  public ObservableValue<Boolean> hasMedia() {
    return viewModel.series().map(all -> !all.isEmpty());
  }

  /** Call it four times a second; with null between two runs. */
  public void refresh(@Nullable RunView run) {
    viewModel.refresh(run);
  }

  private static final class SeriesCell extends ListCell<Series> {
    SeriesCell() {
      setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable Series series, boolean empty) {
      super.updateItem(series, empty);
      setText(series == null ? null : series.name());
      setGraphic(series == null ? null : icon(series));
    }

    private static FontIcon icon(Series series) {
      return new FontIcon(
          switch (series.kind()) {
            case PICTURE -> Material2AL.IMAGE;
            case TEXT -> Material2MZ.NOTES;
            case HISTOGRAM -> Material2AL.BAR_CHART;
          });
    }
  }
}
