package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.DatasetSamplesView;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.util.Duration;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** Lists datasets, uploads new ones and shows samples, classes and storage of the selected one. */
public final class DatasetsPage implements Page {
  /** Between the cards and the scroll bar, which is in the margin of the page. */
  private static final double SCROLL_BAR_GAP = 12;

  private static final Duration REFRESH_INTERVAL = Duration.seconds(3);

  private final PageContext context;
  private final Translations texts;
  private final DatasetTexts datasetTexts;
  private final DatasetsViewModel viewModel;
  private final UploadPreviewViewModel previewViewModel;
  private final UploadPreviewView preview;
  private final ReadOnlyStringWrapper title;
  private final Label count = LabelFactory.muted("");
  private final Button add;
  private final Button addFolder;
  private final HBox node = new HBox(16);
  private final VBox right = new VBox(16);
  private final UploadOptionsPane uploadOptions;
  private final DatasetSamplesView samples = new DatasetSamplesView();
  private final ClassBalanceBars balance;

  private final DatasetDetailsCard details;
  private final TitledCard balanceCard;

  private final HBox middle;
  private final Timeline refreshTimer =
      new Timeline(new KeyFrame(REFRESH_INTERVAL, event -> refresh()));

  public DatasetsPage(PageContext context) {
    this(context, DatasetApi.of(context.connection()));
  }

  DatasetsPage(PageContext context, DatasetApi api) {
    this.context = context;
    this.texts = context.texts();
    this.datasetTexts = new DatasetTexts(texts);
    this.viewModel =
        new DatasetsViewModel(api, context.tasks(), texts, context.notifications()::failed);
    this.previewViewModel = new UploadPreviewViewModel(api, context.tasks(), texts, viewModel);
    this.preview = new UploadPreviewView(previewViewModel, datasetTexts, this::discard);
    this.title = new ReadOnlyStringWrapper(texts.get("datasets.title"));
    this.uploadOptions = new UploadOptionsPane(texts, this::upload);
    this.balance = new ClassBalanceBars(texts);

    this.details = new DatasetDetailsCard(viewModel, datasetTexts, context.navigation());
    this.add = Buttons.primary(Material2AL.ADD, texts.get("datasets.add"), this::pickFile);
    this.addFolder =
        Buttons.of(Material2OutlinedAL.FOLDER, texts.get("datasets.addFolder"), this::pickFolder);
    this.balanceCard = new TitledCard(texts.get("datasets.balance"), balance.node());

    this.middle = new HBox(16, balanceCard);
    build();
    bind();
  }

  private void build() {
    HBox.setHgrow(balanceCard, Priority.ALWAYS);

    balanceCard.setPrefWidth(360);

    middle.setPrefHeight(290);
    VBox.setVgrow(details.node(), Priority.ALWAYS);
    // In a low window, the cards keep their height and the column scrolls.
    ScrollPane column = new ScrollPane(right);
    column.setFitToWidth(true);
    column.setFitToHeight(true);
    HBox.setHgrow(column, Priority.ALWAYS);
    column.setPrefWidth(600);
    column.setMinWidth(0);
    right.setPadding(new Insets(0, SCROLL_BAR_GAP, 0, 0));
    HBox.setMargin(column, new Insets(0, -SCROLL_BAR_GAP, 0, 0));
    DatasetListView lines =
        new DatasetListView(
            viewModel, datasetTexts, uploadOptions.node(), uploadOptions::offer, this::pickFile);
    node.getChildren().addAll(lines.node(), column);
    node.getStyleClass().add("page");
    node.getStylesheets().add(StyleSheets.sheet("page/datasets/datasets.css"));
    DatasetListView.acceptDrops(node, uploadOptions::offer);
    refreshTimer.setCycleCount(Timeline.INDEFINITE);
  }

  private void bind() {
    viewModel.selected().addListener((o, before, now) -> showSelected());
    viewModel.loaded().addListener((o, before, now) -> showSelected());
    viewModel.samples().addListener((o, before, now) -> now.ifPresent(this::showSamples));

    viewModel
        .entries()
        .addListener(
            (o, before, now) ->
                count.setText(
                    String.valueOf(
                        now.stream().filter(DatasetEntry.Stored.class::isInstance).count())));
    showSelected();
  }

  private void showSelected() {
    Optional<DatasetEntry> selected = viewModel.selected().get();
    if (selected.isEmpty()) {
      right.getChildren().setAll(emptyCard());
      return;
    }
    DatasetEntry entry = selected.get();
    if (entry instanceof DatasetEntry.Staged staged) {
      previewViewModel.show(staged.upload());
      right.getChildren().setAll(preview.node());
      return;
    }
    TitledCard head = new TitledCard(entry.name(), samples.node());
    head.setMinHeight(TitledCard.USE_PREF_SIZE);
    head.note().setText(note(entry));

    details.show(entry);
    if (entry instanceof DatasetEntry.Stored dataset) {
      right.getChildren().setAll(head, middle, details.node());
      showLabel(dataset);
      showStored();
    } else {
      right.getChildren().setAll(details.node());
    }
  }

  private void discard() {
    viewModel
        .selected()
        .get()
        .filter(DatasetEntry.Staged.class::isInstance)
        .map(DatasetEntry.Staged.class::cast)
        .ifPresent(viewModel::discard);
  }

  private void showLabel(DatasetEntry.Stored dataset) {
    NumberLabel number = dataset.view().numberLabel();
    balanceCard.setTitle(texts.get(number == null ? "datasets.balance" : "datasets.number"));
    balanceCard.note().setText(number == null ? texts.get("datasets.balanceNote") : "");
    if (number == null) {
      balance.show(datasetTexts.classBalance(dataset));
    } else {
      balance.show(number);
    }
  }

  private void showStored() {

    if (viewModel.samples().get().isEmpty()) {
      samples.clear();
    }
  }

  private void showSamples(SampleList list) {
    samples.show(list.columns(), list.samples());
  }

  private String note(DatasetEntry entry) {
    if (entry instanceof DatasetEntry.Stored dataset) {
      String id = dataset.view().id();
      ClusterSnapshot snapshot = context.connection().snapshot().get();
      long runs =
          snapshot.runs().stream()
              .filter(
                  run ->
                      run.datasetId() == null
                          ? dataset.view().hasName(snapshot.datasets().of(run))
                          : id.equals(run.datasetId()))
              .count();
      return texts.get("datasets.used", runs);
    }
    return datasetTexts.facts(entry);
  }

  private Node emptyCard() {
    boolean none = viewModel.loaded().get() && viewModel.entries().get().isEmpty();
    String key = none ? "none" : "look";
    TitledCard card =
        new TitledCard(
            texts.get("datasets.title"),
            new EmptyStatePanel(
                Material2OutlinedAL.LAYERS,
                texts.get("datasets." + key),
                texts.get("datasets." + key + "Hint")));
    VBox.setVgrow(card, Priority.ALWAYS);
    return card;
  }

  private void upload(List<Path> given) {
    viewModel.upload(given, uploadOptions::applyTo);
  }

  private void pickFile() {
    FileChooser chooser = FileChoosers.file(texts.get("datasets.pick"));
    chooser
        .getExtensionFilters()
        .addAll(
            new FileChooser.ExtensionFilter(
                texts.get("datasets.kinds"),
                "*.csv",
                "*.tsv",
                "*.txt",
                "*.data",
                "*.gz",
                "*.xlsx",
                "*.ods",
                "*.arff",
                "*.jsonl",
                "*.parquet",
                "*.zip",
                "*ubyte"),
            new FileChooser.ExtensionFilter(texts.get("datasets.allFiles"), "*"));
    List<File> files = chooser.showOpenMultipleDialog(node.getScene().getWindow());
    if (files != null) {
      uploadOptions.offer(files.stream().map(File::toPath).toList());
    }
  }

  private void pickFolder() {
    DirectoryChooser chooser = FileChoosers.folder(texts.get("datasets.pick"));
    File folder = chooser.showDialog(node.getScene().getWindow());
    if (folder != null) {
      uploadOptions.offer(List.of(folder.toPath()));
    }
  }

  private void refresh() {
    viewModel.refresh();
  }

  @Override
  public PageName name() {
    return PageName.DATASETS;
  }

  @Override
  public ObservableValue<String> title() {
    return title.getReadOnlyProperty();
  }

  @Override
  public List<Node> titleExtras() {
    return List.of(count);
  }

  @Override
  public List<Node> actions() {
    return List.of(addFolder, add);
  }

  @Override
  public Node node() {
    return node;
  }

  /** Starts with the name of an upload that is not saved yet. */
  @Override
  public void focus() {
    boolean previews = right.getChildren().contains(preview.node());
    KeyboardFocus.moveInto(previews ? preview.node() : node);
  }

  @Override
  public void onShown() {
    refresh();
    refreshTimer.play();
  }

  @Override
  public void onHidden() {
    refreshTimer.stop();
  }

  @Override
  public void close() {
    refreshTimer.stop();
  }
}
