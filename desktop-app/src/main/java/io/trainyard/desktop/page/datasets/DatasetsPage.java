package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewView;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel;
import io.trainyard.desktop.shared.change.ChangeBar;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.change.ItemBrowser;
import io.trainyard.desktop.shared.change.NewItemsCard;
import io.trainyard.desktop.shared.change.VersionsCard;
import io.trainyard.desktop.shared.dataset.DataChooser;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.shared.dataset.DatasetTexts;
import io.trainyard.desktop.shared.dataset.DropInvitation;
import io.trainyard.desktop.shared.dataset.ItemsCards;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.theme.StyleSheets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.Timeline;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** Lists datasets and uploads, shows what the selected one contains, and offers to train on it. */
public final class DatasetsPage extends Page {
  /** The gap between the cards and the scroll bar, which is in the margin of the page. */
  private static final double SCROLL_BAR_GAP = 12;

  private static final int MAX_MODELS = 12;
  private static final Duration REFRESH_INTERVAL = Duration.seconds(3);

  private final DatasetTexts datasetTexts;
  private final DatasetsViewModel viewModel;
  private final UploadPreviewViewModel previewViewModel;
  private final UploadPreviewView preview;
  private final Label count = LabelFactory.muted("");
  private final HBox node = new HBox(16);
  private final VBox cards = new VBox(16);
  private final ScrollPane scroll = new ScrollPane(cards);
  private final UploadOptionsPane uploadOptions;
  private final ItemsCards items;
  private final DatasetDetailsCard details;
  private final DropInvitation invitation;
  private final TrainBar trainBar;
  private final ChangeBar changeBar;
  private final DatasetChanges changes;
  private final NewItemsCard newItems;
  private final ItemBrowser browser;
  private final ToggleButton mine = Buttons.toggle("only-mine", texts.get("people.onlyMine"));
  private final CardTabs tabs = new CardTabs();
  private final ToggleButton itemsTab;
  private final ToggleButton addTab;
  private final FlowPane models = new FlowPane(8, 4);
  private final TitledCard modelsCard;
  private final VersionsCard versions;
  private final Timeline refreshTimer = UiTimers.every(REFRESH_INTERVAL, this::refresh);
  private List<Object> browsed = List.of();
  private List<String> listed = List.of();
  private Set<String> endedBefore = Set.of();

  public DatasetsPage(PageContext context) {
    this(context, new DatasetApi(context.connection()));
  }

  DatasetsPage(PageContext context, DatasetApi api) {
    super(PageName.DATA, context);
    setContent(node);

    this.datasetTexts = new DatasetTexts(texts);
    this.viewModel =
        new DatasetsViewModel(api, context.tasks(), texts, context.notifications()::failed);
    this.previewViewModel = new UploadPreviewViewModel(api, context.tasks(), texts, viewModel);
    this.preview =
        new UploadPreviewView(previewViewModel, datasetTexts, context.activeTheme(), this::discard);
    this.uploadOptions = new UploadOptionsPane(texts, this::upload);
    this.items = new ItemsCards(texts);
    this.details = new DatasetDetailsCard(viewModel, datasetTexts, context.access());
    this.invitation = new DropInvitation(context);
    this.trainBar = new TrainBar(context, previewViewModel);
    this.changes = new DatasetChanges(context);
    this.changeBar = new ChangeBar(changes, node, /* savesOnly= */ true);
    this.newItems = new NewItemsCard(changes);
    this.versions = new VersionsCard(changes);
    this.browser = new ItemBrowser(changes);
    this.modelsCard = new TitledCard(texts.get("models.title"), models);
    this.itemsTab = tabs.add(texts.get("change.items"), this::showSelected);
    this.addTab = tabs.add(texts.get("change.newItems"), this::showSelected);
    tabs.add(texts.get("datasets.about"), this::showSelected);
    DataChooser chooser = new DataChooser(context);
    Button folder =
        Buttons.of(
            Material2OutlinedAL.FOLDER,
            texts.get("datasets.addFolder"),
            () -> chooser.pickFolder(node));
    Button files =
        Buttons.of(Material2AL.ADD, texts.get("datasets.add"), () -> chooser.pickFiles(node));
    setBar(
        List.of(count),
        List.of(
            mine,
            context.access().onlyFor(Route.UPLOAD_STAGE, folder),
            context.access().onlyFor(Route.UPLOAD_STAGE, files)));
    build(chooser);
    bind();
  }

  private void build(DataChooser chooser) {
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    cards.setPadding(new Insets(0, SCROLL_BAR_GAP, 0, 0));
    StackPane.setMargin(scroll, new Insets(0, -SCROLL_BAR_GAP, 0, 0));
    StackPane views = new StackPane(browser, newItems, scroll);
    views.setMinSize(0, 0);
    VBox.setVgrow(views, Priority.ALWAYS);
    browser.getStyleClass().add("card");
    browser.visibleProperty().bind(tabs.visibleProperty().and(itemsTab.selectedProperty()));
    newItems.visibleProperty().bind(tabs.visibleProperty().and(addTab.selectedProperty()));
    scroll.visibleProperty().bind(browser.visibleProperty().or(newItems.visibleProperty()).not());
    tabs.managedProperty().bind(tabs.visibleProperty());
    tabs.getStyleClass().add("view-tabs");
    tabs.getStylesheets().add(StyleSheets.sheet("page/run/run.css"));
    VBox right = new VBox(12, tabs, views, changeBar, trainBar);
    newItems.takeDropsOn(views, () -> addTab.setSelected(true));
    HBox.setHgrow(right, Priority.ALWAYS);
    right.setPrefWidth(600);
    right.setMinWidth(0);
    DatasetListView list =
        new DatasetListView(
            viewModel,
            datasetTexts,
            context.access(),
            uploadOptions,
            () -> chooser.pickFiles(node));
    node.getChildren().addAll(list, right);
    node.getStyleClass().add("page");
    node.getStylesheets().add(StyleSheets.sheet("page/datasets/datasets.css"));
  }

  private void bind() {
    viewModel
        .selected()
        .addListener((o, before, now) -> {
          if (!before.map(DatasetEntry::key).equals(now.map(DatasetEntry::key))) {
            scroll.setVvalue(0);
            itemsTab.setSelected(true);
          }
          showSelected();
        });
    changes.versions().addListener((o, before, now) -> showSelected());
    changes.limit().addListener((o, before, now) -> showSelected());
    changes.draft().addListener((o, before, now) -> showSelected());
    viewModel.loaded().addListener((o, before, now) -> showSelected());
    mine.setOnAction(event -> filter());
    viewModel.samples().addListener((o, before, now) -> showSelected());
    viewModel
        .entries()
        .addListener((o, before, now) ->
            count.setText(
                String.valueOf(
                    now.stream().filter(DatasetEntry.Stored.class::isInstance).count())));
    showSelected();
  }

  private void filter() {
    Nodes.setShown(mine, context.snapshot().hasPeople());
    viewModel.filter(context.snapshot().me(), mine.isSelected());
  }

  private void refresh() {
    filter();
    trainBar.retry();
    viewModel.refresh();
    showSelected();
  }

  private void showSelected() {
    DatasetEntry entry = viewModel.selected().get().orElse(null);
    String id =
        entry instanceof DatasetEntry.Stored stored
            ? changes.withUnsavedChanges(stored.view().id())
            : "";
    List<RunView> own =
        entry instanceof DatasetEntry.Stored stored ? modelsOf(stored.view()) : List.of();
    // A model of an earlier version still proposes labels, and can be trained again.
    changes.open(id, steady(own.stream()));
    tabs.setVisible(
        entry instanceof DatasetEntry.Stored stored
            && !KindViews.of(stored.view().kind()).forecasts());
    browse(tabs.isVisible() ? id : "", own);
    showModels(own);
    trainBar.show(entry);
    if ((changes.draft().get().changesAnything() && !changes.refusesAll())
        || (changeBar.trains() && !scroll.isVisible())) {
      // It would train without the changes, or take the room of items for a second Train.
      trainBar.setVisible(false);
    }
    List<Node> shown = entry == null ? List.of(invitation) : cardsOf(entry);
    invitation.setVisible(viewModel.loaded().get() && viewModel.entries().get().isEmpty());
    Nodes.setIfChanged(cards.getChildren(), shown);
    newItems.setActive(
        refreshTimer.getStatus() == Animation.Status.RUNNING && newItems.isVisible());
  }

  private List<Node> cardsOf(DatasetEntry entry) {
    if (entry instanceof DatasetEntry.Staged staged) {
      previewViewModel.show(staged.upload());
      return List.of(preview);
    }
    details.show(entry);
    if (entry instanceof DatasetEntry.Stored dataset) {
      viewModel.samples().get().ifPresentOrElse(list -> items.show(dataset, list), items::clear);
      return List.of(modelsCard, versions, items, details);
    }
    return List.of(details);
  }

  /** The runs with a model of any version, the newest first. */
  private List<RunView> modelsOf(DatasetView dataset) {
    ClusterSnapshot snapshot = context.snapshot();
    return snapshot.runs().stream()
        .filter(run -> run.result() != null)
        .filter(run ->
            dataset.id().equals(run.datasetId())
                || snapshot.datasets().of(run).replaceFirst("@\\d+$", "").equals(dataset.name()))
        .toList();
  }

  /**
   * Chooses the newest run that had ended when the page opened, because a change of the run would
   * reset the selection and Undo.
   */
  private Optional<String> steady(Stream<RunView> newestFirst) {
    return newestFirst
        .filter(run -> context.snapshot().me().owns(run.submittedBy()))
        .map(RunView::runId)
        .reduce((newer, older) -> endedBefore.contains(newer) ? newer : older);
  }

  private void browse(String id, List<RunView> own) {
    Optional<String> model = steady(own.stream().filter(run -> id.equals(run.datasetId())));
    if (!List.of(id, model).equals(browsed)) {
      browsed = List.of(id, model);
      List<String> classes =
          viewModel.selected().get().orElse(null) instanceof DatasetEntry.Stored stored
              ? stored.view().labels()
              : List.of();
      browser.show(id, classes, ItemFilter.ofModel(model.orElse(null), null));
    }
  }

  private void showModels(List<RunView> own) {
    modelsCard.note().setText(own.isEmpty() ? texts.get("models.none") : "");
    List<String> ids = own.stream().map(RunView::runId).toList();
    if (!ids.equals(listed)) {
      listed = ids;
      models.getChildren().setAll(own.stream().limit(MAX_MODELS).map(this::opener).toList());
    }
  }

  private Node opener(RunView run) {
    return Buttons.of(RunTexts.name(run), () -> context.navigation().openRun(run.runId()));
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

  /** Starts with the question about an upload that is not saved yet. */
  @Override
  public void focus() {
    KeyboardFocus.moveInto(cards.getChildren().contains(preview) ? preview : node);
  }

  @Override
  public void onShown() {
    endedBefore =
        context.snapshot().runs().stream()
            .filter(run -> run.result() != null)
            .map(RunView::runId)
            .collect(Collectors.toSet());
    filter();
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
