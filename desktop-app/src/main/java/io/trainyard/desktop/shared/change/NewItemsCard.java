package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.FileDrops;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.label.LabelPresenter;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.kordamp.ikonli.material2.Material2AL;

/** Takes more items for a dataset, and lets the user label those that have no label. */
public final class NewItemsCard extends VBox {
  private final DatasetChanges changes;
  private final PageContext context;
  private final Translations texts;
  private final NewItemsViewModel viewModel;
  private final ItemGallery list;
  private final Label hint = LabelFactory.wrapped("", "caption");
  private final Label limit = LabelFactory.wrapped("", "muted");
  private final ProgressMeter meter = new ProgressMeter();
  private final HBox progress;
  private final Button retry;
  private final LabelMenu labelRest;
  private final Button saveLabels;
  private final Button clear;
  private final StackPane invitation = new StackPane();

  public NewItemsCard(DatasetChanges changes) {
    super(8);
    this.changes = changes;
    this.context = changes.context();
    this.texts = context.texts();
    this.viewModel = new NewItemsViewModel(changes);
    this.list = new ItemGallery(changes);
    this.progress =
        LabelFactory.line(
            10, meter, Buttons.small(texts.get("change.stop"), viewModel.proposals()::cancel));
    this.retry = Buttons.small(texts.get("change.propose"), viewModel.proposals()::propose);
    this.labelRest =
        new LabelMenu(changes, texts.get("change.labelRest"), () -> "", viewModel::labelTheRest);
    this.saveLabels = Buttons.small(texts.get("change.saveLabels"), this::saveLabels);
    this.clear = Buttons.small(texts.get("change.clear"), viewModel::clear);
    build();
    viewModel.items().addListener((o, before, now) -> showItems(now));
    viewModel.proposals().proposing().addListener((o, before, now) -> now.ifPresent(this::follow));
    Stream.of(
            changes.draft(),
            changes.versions(),
            changes.limit(),
            viewModel.proposals().proposing(),
            viewModel.proposals().failure())
        .forEach(value -> value.addListener((Observable any) -> showState()));
    showState();
  }

  private void build() {
    setId("new-items");
    FileButtons files = new FileButtons(texts, viewModel::add);
    Button file = files.file();
    Button folder = files.folder();
    Stream.of(file, folder).forEach(button -> button.getStyleClass().add("small"));
    Stream.of(file, folder)
        .forEach(button -> button.disableProperty().bind(limit.visibleProperty()));
    FlowPane tools = new FlowPane(8, 6, file, folder, labelRest, saveLabels, clear, retry);
    Nodes.collapseIfHidden(
        limit, hint, progress, retry, labelRest, saveLabels, clear, list, invitation);
    HBox.setHgrow(meter, Priority.ALWAYS);
    Stream.of(list, invitation).forEach(part -> setVgrow(part, Priority.ALWAYS));
    getStyleClass().add("card");
    getStylesheets().add(StyleSheets.sheet("shared/change/change.css"));
    getChildren().addAll(tools, limit, hint, progress, list, invitation);
  }

  public void setActive(boolean active) {
    viewModel.setActive(active);
  }

  /**
   * Adds what is dropped on a node, or makes a new dataset of it if this one cannot be changed.
   *
   * @param show brings the card into view
   */
  public void takeDropsOn(Node area, Runnable show) {
    FileDrops.accept(area, files -> changes.whenLoaded(() -> dropped(files, show)));
  }

  private void dropped(List<Path> files, Runnable show) {
    Optional<DatasetChanges.Versions> target = changes.versions().get();
    if (target.isEmpty() || !changes.takesItems()) {
      changes.limit().get().ifPresent(why -> context.inform(texts.get("change.newInstead"), why));
      context.navigation().addData(files);
      return;
    }
    show.run();
    viewModel.add(files);
    // The drop may have been meant for the window.
    Consumer<UnaryOperator<Draft>> change = changes.changeLater();
    Runnable instead =
        () -> {
          change.accept(draft -> draft.withoutFiles(files));
          context.navigation().addData(files);
        };
    context
        .notifications()
        .show(
            UserNotifications.Kind.INFO,
            texts.get("change.adding", target.get().shown().name()),
            "",
            List.of(new UserNotifications.Action(texts.get("change.newInstead"), instead)));
  }

  private void follow(RunningTask task) {
    meter.show(0);
    task.fraction().addListener((o, before, now) -> meter.show(Math.max(0, now.doubleValue())));
  }

  private void showItems(List<NewItem> items) {
    list.grid()
        .show(new ItemSource.Loaded(items.stream().map(item -> item.listed(changes)).toList()));
    showState();
    // What the user is typing must not decide about items.
    if (!items.isEmpty()
        && isVisible()
        && getScene() != null
        && !(getScene().getFocusOwner() instanceof TextInputControl)) {
      list.grid().requestFocus();
      list.grid()
          .moveTo(
              viewModel.undecided().stream().findFirst().map(items::indexOf).orElse(0),
              /* range= */ false);
    }
  }

  private void showState() {
    Draft draft = changes.draft().get();
    boolean proposing = viewModel.proposals().proposing().get().isPresent();
    boolean any = !viewModel.items().get().isEmpty();
    int open = viewModel.undecided().size();
    Optional<Exception> failure = viewModel.proposals().failure().get();
    boolean model = changes.runId().isPresent();
    LabelPresenter presenter = LabelPresenters.of(changes.kind());
    String waiting =
        texts.get(
            model && !changes.labels().numbers() ? "change.open.proposed" : "change.open", open);
    hint.setText(
        proposing
            ? texts.get("change.proposing")
            : failure
                .map(cause -> FailureMessage.of(texts, cause).happened())
                .orElse(open > 0 ? waiting : presenter.text(texts, "change.allLabelled")));
    hint.setVisible(any || proposing || failure.isPresent());
    progress.setVisible(proposing);
    retry.setVisible(!proposing && !viewModel.proposals().unanswered().isEmpty());
    labelRest.setVisible(open > 0);
    saveLabels.setVisible(!draft.newLabels().isEmpty());
    clear.setVisible(any || !draft.unlabelled().isEmpty());
    list.setVisible(any);
    limit.setText(changes.limit().get().orElse(""));
    limit.setVisible(changes.limit().get().isPresent());
    String how = presenter.text(texts, "change.invite.hint");
    invitation
        .getChildren()
        .setAll(new EmptyStatePanel(Material2AL.ADD, texts.get("change.invite"), how));
    invitation.setVisible(!any && !proposing && !limit.isVisible());
  }

  private void saveLabels() {
    String csv = changes.draft().get().labelsCsv();
    FileChooser chooser = FileChoosers.file(texts.get("change.saveLabels"));
    chooser.setInitialFileName("labels.csv");
    File destination = FileChoosers.save(chooser, getScene().getWindow());
    if (destination != null) {
      context.run(
          chooser.getTitle(),
          reporter -> Files.writeString(destination.toPath(), csv),
          saved -> context.succeeded(texts.get("change.labelsSaved"), saved.toString()));
    }
  }
}
