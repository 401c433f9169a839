package io.trainyard.desktop.page.models;

import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.DisabledReason;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.TitledPage;
import io.trainyard.desktop.page.change.ChangeBar;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableRow;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/** Lists models, and lets the user try the selected ones. */
public final class ModelsPage extends TitledPage {
  private static final int UPDATES_PER_REFRESH = 5;
  private static final int UPDATES_PER_NEW_AGES = 30;

  private final PageContext context;
  private final Translations texts;
  private final ModelsViewModel viewModel;

  private final Label summary = LabelFactory.of("", "muted");
  private final SaveModelMenu save;
  private final DisabledReason download;
  private final MenuButton actions = new MenuButton();
  private final ModelCommands commands;
  private final DatasetChanges changes;
  private final TryPane trying;
  private final ModelsTable table;
  private final VBox page;
  private final ScrollPane node;
  private boolean shown;

  private int updates;

  public ModelsPage(PageContext context) {
    this(context, ModelApi.of(context.connection()::client));
  }

  ModelsPage(PageContext context, ModelApi api) {
    super(PageName.MODELS, context.texts());
    this.context = context;
    this.texts = context.texts();
    this.viewModel = new ModelsViewModel(api, context.tasks(), context.notifications()::failed);
    this.commands = new ModelCommands(context, viewModel, this::window);
    this.changes = new DatasetChanges(context);
    this.trying = new TryPane(changes, api, viewModel.tried(), viewModel::toggle);
    this.table = new ModelsTable(viewModel, texts, context.clock());
    this.save = new SaveModelMenu(context, api, chooser -> chooser.showSaveDialog(window()));
    this.download = new DisabledReason(save);
    this.page = build();
    this.node = new ScrollPane(page);
    node.setFitToWidth(true);
    node.setFitToHeight(true);
    bind();
  }

  private VBox build() {
    trying.getStyleClass().add("prediction-row");
    trying.visibleProperty().bind(Bindings.isNotEmpty(viewModel.rows()));
    trying.managedProperty().bind(trying.visibleProperty());
    VBox.setVgrow(table, Priority.ALWAYS);
    TitledCard all = new TitledCard(texts.get("models.all"), table);
    Button tokens =
        Buttons.of(Material2MZ.VPN_KEY, texts.get("models.token.title") + "…", this::openTokens);
    tokens.getStyleClass().add("small");
    all.withAction(tokens).getStyleClass().add("models-card");

    all.note()
        .textProperty()
        .bind(Bindings.createStringBinding(this::note, viewModel.listError(), viewModel.rows()));
    VBox.setVgrow(all, Priority.ALWAYS);
    VBox built = new VBox();
    built.getChildren().addAll(trying, new ChangeBar(changes, built, /* savesOnly= */ false), all);
    built.getStyleClass().addAll("page", "models-page");
    built.getStylesheets().add(StyleSheets.sheet("page/models/models.css"));
    return built;
  }

  private String note() {
    String error = viewModel.listError().get();
    if (error != null) {
      return texts.get("models.old", error);
    }
    return viewModel.rows().size() > 1 ? texts.get("models.compareHint") : "";
  }

  private void bind() {
    trying.takeDropsOn(page);
    viewModel.tried().models().addListener((Observable models) -> selectionChanged());
    viewModel.rows().addListener((Observable rows) -> updateSummary());
    viewModel.rows().addListener((Observable rows) -> selectionChanged());
    viewModel.loaded().addListener((o, before, now) -> updateSummary());
    table.setRowFactory(of -> row());
    actions.setText(texts.get("models.actions"));
    actions.setId("models-actions");
    actions.setMinWidth(MenuButton.USE_PREF_SIZE);
    // An empty menu would not open.
    actions.getItems().add(new MenuItem(""));
    actions.setOnShowing(event -> actions.getItems().setAll(commands.items(selected())));
    context
        .connection()
        .snapshot()
        .addListener(
            (property, before, now) -> {
              if (shown) {
                clusterChanged(now);
              }
            });
    selectionChanged();
    updateSummary();
  }

  private void selectionChanged() {
    Optional<ModelRow> only = viewModel.onlySelected().filter(row -> !row.learning());
    changes.open(only.map(ModelRow::datasetId).orElse(""), only.map(ModelRow::runId));
    only.ifPresent(save::offer);
    download.show(
        viewModel
            .onlySelected()
            .map(row -> row.learning() ? texts.get("models.notFinished") : "")
            .orElse(texts.get("models.chooseFirst")));
  }

  /** Called about once a second. Reloads the models on every fifth call. */
  private void clusterChanged(ClusterSnapshot snapshot) {
    viewModel.clusterChanged(snapshot);
    if (updates % UPDATES_PER_NEW_AGES == 0) {
      table.refresh();
    }
    if (updates++ % UPDATES_PER_REFRESH == 0) {
      viewModel.refresh();
    }
  }

  private void updateSummary() {
    if (!viewModel.loaded().get()) {
      return;
    }
    long learning = viewModel.rows().stream().filter(ModelRow::learning).count();
    summary.setText(texts.get("models.summary", viewModel.rows().size() - learning, learning));
  }

  private TableRow<ModelRow> row() {
    TableRow<ModelRow> row = new TableRow<>();
    row.itemProperty()
        .addListener((item, before, now) -> row.setContextMenu(now == null ? null : menu(now)));
    row.setOnMouseClicked(
        event -> {
          if (event.getClickCount() == 2 && row.getItem() != null) {
            context.navigation().openRun(row.getItem().runId());
          }
        });
    return row;
  }

  private ContextMenu menu(ModelRow row) {
    ContextMenu menu = new ContextMenu();
    menu.getItems().setAll(commands.items(row));
    return menu;
  }

  private @Nullable ModelRow selected() {
    return viewModel.onlySelected().orElse(null);
  }

  private void openTokens() {
    Stream<ModelRow> selectedFirst =
        Stream.concat(viewModel.onlySelected().stream(), viewModel.rows().stream());
    PredictTokensView.open(context, window(), selectedFirst.distinct().toList());
  }

  private Window window() {
    return page.getScene().getWindow();
  }

  TryPane trying() {
    return trying;
  }

  @Override
  public List<Node> titleExtras() {
    return List.of(summary);
  }

  @Override
  public List<Node> actions() {
    return List.of(actions, download);
  }

  @Override
  public Node node() {
    return node;
  }

  @Override
  public void focus() {
    table.requestFocus();
  }

  @Override
  public void onShown() {
    shown = true;
    updates = 0;
    clusterChanged(context.connection().snapshot().get());
  }

  @Override
  public void onHidden() {
    shown = false;
  }

  @Override
  public void close() {
    trying.close();
    changes.close();
  }
}
