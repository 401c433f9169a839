package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.TitledPage;
import io.trainyard.desktop.page.change.ChangeBar;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.page.change.NewItemsCard;
import io.trainyard.desktop.page.change.VersionsCard;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** Lists datasets and uploads, shows what the selected one contains, and offers to train on it. */
public final class DatasetsPage extends TitledPage {
  /** Between the cards and the scroll bar, which is in the margin of the page. */
  private static final double SCROLL_BAR_GAP = 12;

  private static final double NEW_ITEMS_HEIGHT = 340;
  private static final Duration REFRESH_INTERVAL = Duration.seconds(3);

  private final PageContext context;
  private final Translations texts;
  private final DatasetTexts datasetTexts;
  private final DatasetsViewModel viewModel;
  private final UploadPreviewViewModel previewViewModel;
  private final UploadPreviewView preview;
  private final Label count = LabelFactory.muted("");
  private final List<Node> actions;
  private final HBox node = new HBox(16);
  private final VBox cards = new VBox(16);
  private final ScrollPane scroll = new ScrollPane(cards);
  private final UploadOptionsPane uploadOptions;
  private final ItemsCards items;
  private final DatasetDetailsCard details;
  private final DropInvitation invitation;
  private final TrainBar trainBar;
  private final DatasetChanges changes;
  private final NewItemsCard newItems;
  private final VersionsCard versions;
  private final Timeline refreshTimer = new Timeline();
  private boolean adding;

  public DatasetsPage(PageContext context) {
    this(context, DatasetApi.of(context.connection()));
  }

  DatasetsPage(PageContext context, DatasetApi api) {
    super(PageName.DATASETS, context.texts());
    this.context = context;
    this.texts = context.texts();
    this.datasetTexts = new DatasetTexts(texts);
    this.viewModel =
        new DatasetsViewModel(api, context.tasks(), texts, context.notifications()::failed);
    this.previewViewModel = new UploadPreviewViewModel(api, context.tasks(), texts, viewModel);
    this.preview =
        new UploadPreviewView(previewViewModel, datasetTexts, context.activeTheme(), this::discard);
    this.uploadOptions = new UploadOptionsPane(texts, this::upload);
    this.items = new ItemsCards(texts);
    this.details = new DatasetDetailsCard(viewModel, datasetTexts);
    this.invitation = new DropInvitation(context);
    this.trainBar = new TrainBar(context, previewViewModel);
    this.changes = new DatasetChanges(context);
    this.newItems = new NewItemsCard(changes);
    this.versions = new VersionsCard(changes, this::openNewItems);
    DataChooser chooser = new DataChooser(context);
    this.actions =
        List.of(
            Buttons.of(
                Material2OutlinedAL.FOLDER,
                texts.get("datasets.addFolder"),
                () -> chooser.pickFolder(node)),
            Buttons.of(Material2AL.ADD, texts.get("datasets.add"), () -> chooser.pickFiles(node)));
    build(chooser);
    bind();
  }

  private void build(DataChooser chooser) {
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    cards.setPadding(new Insets(0, SCROLL_BAR_GAP, 0, 0));
    VBox.setMargin(scroll, new Insets(0, -SCROLL_BAR_GAP, 0, 0));
    VBox.setVgrow(scroll, Priority.ALWAYS);
    VBox right =
        new VBox(12, scroll, new ChangeBar(changes, node, /* savesOnly= */ true), trainBar);
    newItems.setMinHeight(NEW_ITEMS_HEIGHT);
    newItems.setPrefHeight(NEW_ITEMS_HEIGHT);
    newItems.takeDropsOn(cards, this::openNewItems);
    HBox.setHgrow(right, Priority.ALWAYS);
    right.setPrefWidth(600);
    right.setMinWidth(0);
    DatasetListView list =
        new DatasetListView(
            viewModel, datasetTexts, uploadOptions.node(), () -> chooser.pickFiles(node));
    node.getChildren().addAll(list.node(), right);
    node.getStyleClass().add("page");
    node.getStylesheets().add(StyleSheets.sheet("page/datasets/datasets.css"));
  }

  private void bind() {
    refreshTimer.getKeyFrames().add(new KeyFrame(REFRESH_INTERVAL, event -> refresh()));
    refreshTimer.setCycleCount(Timeline.INDEFINITE);
    viewModel
        .selected()
        .addListener(
            (o, before, now) -> {
              if (!before.map(DatasetEntry::key).equals(now.map(DatasetEntry::key))) {
                scroll.setVvalue(0);
                adding = false;
              }
              showSelected();
            });
    changes.versions().addListener((o, before, now) -> showSelected());
    changes.limit().addListener((o, before, now) -> showSelected());
    changes.draft().addListener((o, before, now) -> showSelected());
    viewModel.loaded().addListener((o, before, now) -> showSelected());
    viewModel.samples().addListener((o, before, now) -> showSelected());
    viewModel
        .entries()
        .addListener(
            (o, before, now) ->
                count.setText(
                    String.valueOf(
                        now.stream().filter(DatasetEntry.Stored.class::isInstance).count())));
    showSelected();
  }

  private void refresh() {
    viewModel.refresh();
    showSelected();
  }

  private void openNewItems() {
    adding = true;
    showSelected();
    scroll.setVvalue(0);
  }

  private void showSelected() {
    DatasetEntry entry = viewModel.selected().get().orElse(null);
    String id =
        entry instanceof DatasetEntry.Stored stored
            ? changes.withUnsavedChanges(stored.view().id())
            : "";
    changes.open(id, newestModelOf(id));
    trainBar.show(entry);
    if (changes.draft().get().changesAnything() && !changes.refusesAll()) {
      // It would train without the changes.
      trainBar.setVisible(false);
    }
    List<Node> shown = entry == null ? List.of(invitation) : cardsOf(entry);
    invitation.setVisible(viewModel.loaded().get() && viewModel.entries().get().isEmpty());
    if (!cards.getChildren().equals(shown)) {
      cards.getChildren().setAll(shown);
    }
    newItems.setActive(
        refreshTimer.getStatus() == Animation.Status.RUNNING && shown.contains(newItems));
  }

  private List<Node> cardsOf(DatasetEntry entry) {
    if (entry instanceof DatasetEntry.Staged staged) {
      previewViewModel.show(staged.upload());
      return List.of(preview.node());
    }
    details.show(entry);
    if (entry instanceof DatasetEntry.Stored dataset) {
      showItems(dataset);
      return adding || changes.draft().get().addsItems()
          ? List.of(newItems, items, versions, details.node())
          : List.of(items, versions, details.node());
    }
    return List.of(details.node());
  }

  private Optional<String> newestModelOf(String datasetId) {
    return context.connection().snapshot().get().runs().stream()
        .filter(run -> run.result() != null && datasetId.equals(run.datasetId()))
        .map(RunView::runId)
        .findFirst();
  }

  private void showItems(DatasetEntry.Stored dataset) {
    items.setNote(texts.get("datasets.used", runsOn(dataset.view())));
    viewModel.samples().get().ifPresentOrElse(list -> items.show(dataset, list), items::clear);
  }

  private long runsOn(DatasetView dataset) {
    ClusterSnapshot snapshot = context.connection().snapshot().get();
    return snapshot.runs().stream()
        .filter(
            run ->
                run.datasetId() == null
                    ? dataset.hasName(snapshot.datasets().of(run))
                    : dataset.id().equals(run.datasetId()))
        .count();
  }

  private void discard() {
    if (viewModel.selected().get().orElse(null) instanceof DatasetEntry.Staged staged) {
      viewModel.discard(staged);
    }
  }

  /** Uploads files or folders with the import options, and shows what they contain. */
  public void add(List<Path> files) {
    uploadOptions.offer(files);
  }

  private void upload(List<Path> given) {
    viewModel.upload(given, uploadOptions::applyTo);
  }

  @Override
  public List<Node> titleExtras() {
    return List.of(count);
  }

  @Override
  public List<Node> actions() {
    return actions;
  }

  @Override
  public Node node() {
    return node;
  }

  /** Starts with the question about an upload that is not saved yet. */
  @Override
  public void focus() {
    KeyboardFocus.moveInto(cards.getChildren().contains(preview.node()) ? preview.node() : node);
  }

  @Override
  public void onShown() {
    viewModel.refresh();
    refreshTimer.play();
  }

  @Override
  public void onHidden() {
    newItems.setActive(false);
    refreshTimer.stop();
  }

  @Override
  public void close() {
    changes.close();
    refreshTimer.stop();
  }
}
