package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.RankSentences;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.page.run.network.FindingBanner;
import io.trainyard.desktop.page.run.network.NetworkView;
import io.trainyard.desktop.page.run.network.NetworkViewModel;
import io.trainyard.desktop.page.run.result.ResultView;
import io.trainyard.desktop.shared.change.ChangeBar;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.change.NewItemsCard;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.shared.media.MediaView;
import io.trainyard.desktop.shared.model.ModelUseView;
import io.trainyard.desktop.shared.model.TryPane;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/**
 * The tabs of a run's page: its training, its network and its log, and once it has succeeded, its
 * result and its model. A script has its files and media instead. Tabs keep their places, and only
 * the user changes the selected one.
 */
final class RunViews extends VBox implements AutoCloseable {
  private final CardTabs tabs = new CardTabs();
  private final StackPane views = new StackPane();
  private final DatasetChanges changes;
  private final NewItemsCard newItems;
  private final ToggleButton addTab;
  private final ResultView result;
  private final TryPane tryPane;
  private final ToggleButton resultTab;
  private final ToggleButton tryTab;
  private final ToggleButton trainingTab;
  private final ToggleButton networkTab;
  private final NetworkView network;
  private final ModelUseView use;
  private final ToggleButton useTab;
  private final ScriptFilesView kept;
  private final ToggleButton filesTab;
  private final RanksView ranks;
  private final ToggleButton ranksTab;
  private final MediaView media;
  private final Button showResult;

  RunViews(PageContext context, Node training, Node log, RunFiles files, NetworkViewModel layers) {
    Translations texts = context.texts();
    changes = new DatasetChanges(context);
    result = new ResultView(changes, this::openNewItems);
    tryPane = new TryPane(changes);
    newItems = new NewItemsCard(changes);
    resultTab = add("run-result", texts.get("run.view.result"), result);
    tryTab = add("run-try", texts.get("run.view.try"), tryPane);
    addTab = add("run-add", texts.get("change.newItems"), newItems);
    trainingTab = add("run-training", texts.get("run.view.training"), training);
    network = new NetworkView(context, layers);
    networkTab = add("run-network", texts.get("network.title"), network);
    add("run-log", texts.get("run.view.log"), log);
    kept = new ScriptFilesView(context, files);
    filesTab = add("run-files", texts.get("script.files"), kept);
    ranks = new RanksView(texts);
    ranksTab = add("run-ranks", texts.get("script.ranks"), ranks);
    media = new MediaView(context);
    ToggleButton mediaTab = add("run-media", texts.get("script.media"), media);
    Nodes.showWhile(mediaTab, media.hasMedia());
    use = new ModelUseView(context, files.saveDialog(), files::saveReport);
    useTab = add("run-use", texts.get("run.view.use"), use);
    tryTab.setGraphic(new FontIcon(Material2MZ.PLAY_ARROW));
    tryTab.setOnAction(event -> openTry());
    // The fields appear only when the model has said what it takes.
    tryPane
        .getChildrenUnmodifiable()
        .addListener((Observable parts) -> {
          if (tryTab.isSelected() && !tryPane.isFocusWithin()) {
            openTry();
          }
        });
    showResult = Buttons.small(texts.get("run.showResult"), this::openResult);
    showResult.setId("run-show-result");
    showResult.getStyleClass().add("primary");
    resultTab.selectedProperty().addListener((o, before, now) -> showResult.setVisible(false));
    tabs.getStyleClass().add("view-tabs");
    views.setMinSize(0, 0);
    views.setAlignment(Pos.TOP_LEFT);
    setVgrow(views, Priority.ALWAYS);
    getStyleClass().add("run-column");
    getChildren()
        .addAll(
            LabelFactory.line(16, tabs, showResult),
            views,
            // What comes and goes stands below, where it pushes no button away.
            new FindingBanner(context, layers, networkTab),
            new ChangeBar(changes, this, /* savesOnly= */ false));
    takeNewItems();
    show(null, null);
  }

  /** Adds a tab. A hidden view keeps its size, so that its charts can still be exported. */
  private ToggleButton add(String id, String title, Node view) {
    ToggleButton tab = tabs.add(title, () -> {});
    tab.setId(id);
    view.visibleProperty().bind(tab.selectedProperty());
    views.getChildren().add(view);
    return tab;
  }

  private void takeNewItems() {
    addTab.setDisable(true);
    // For a dataset that takes no items, the tab says why.
    InvalidationListener offer =
        any -> addTab.setDisable(changes.versions().get().isEmpty() && !changes.refusesAll());
    changes.versions().addListener(offer);
    changes.limit().addListener(offer);
    addTab.selectedProperty().addListener((o, before, now) -> newItems.setActive(now));
    // The pane Try it takes its own drops.
    newItems.takeDropsOn(result, this::openNewItems);
    newItems.takeDropsOn(newItems, () -> {});
  }

  private void openNewItems() {
    if (changes.takesItems()) {
      addTab.setSelected(true);
      addTab.requestFocus();
    } else {
      changes.context().navigation().open(PageName.DATA);
    }
  }

  @Override
  public void close() {
    network.close();
    tryPane.close();
    changes.close();
  }

  private void openTry() {
    tryTab.setSelected(true);
    // Without it, the content of a new scroll pane is not in the window yet.
    tryPane.applyCss();
    tryPane.focusInput();
  }

  /** Call it four times a second. */
  void refresh(RunView run, ScriptCurves curves) {
    ranks.show(run, curves);
    media.refresh(run);
  }

  /** Selects the result, if there is one. */
  void openResult() {
    if (!resultTab.isDisable()) {
      // Otherwise the focus of the hidden view would move on to a button that starts a run.
      if (isFocusWithin()) {
        resultTab.requestFocus();
      }
      resultTab.setSelected(true);
    }
  }

  /** A run that has succeeded opens with its result; others with their training. */
  void show(@Nullable RunView before, @Nullable RunView now) {
    if (now == null) {
      media.refresh(null);
    }
    boolean done = now != null && now.result() != null;
    Optional<RunView> ended = Optional.ofNullable(now).filter(any -> done);
    changes.open(ended.map(RunView::datasetId).orElse(""), ended.map(RunView::runId));
    boolean answers =
        done || (now != null && now.checkpoint() != null && !now.state().isTerminal());
    ScriptView script = now == null ? null : now.script();
    Stream.of(resultTab, tryTab, addTab, useTab)
        .forEach(tab -> Nodes.setShown(tab, script == null));
    Nodes.setShown(filesTab, script != null);
    Nodes.setShown(ranksTab, now != null && RankSentences.of(now, Sentences.PLAIN).isPresent());
    if (now != null && script != null) {
      kept.show(now.runId(), script);
    }
    useTab.setDisable(!done);
    resultTab.setDisable(!done);
    // The user may be typing there when the run fails.
    tryTab.setDisable(!answers && (before == null || now == null || !tryTab.isSelected()));
    if (!done && (before == null || now == null)) {
      showResult.setVisible(false);
      trainingTab.setSelected(true);
    }
    if (now != null && answers) {
      tryPane.show(List.of(now));
    }
    if (now != null && done && (before == null || before.result() == null)) {
      result.show(now);
      use.show(now);
      showResult.setVisible(before != null);
      if (before == null) {
        openResult();
      }
    }
  }
}
