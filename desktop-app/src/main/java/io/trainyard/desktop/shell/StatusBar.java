package io.trainyard.desktop.shell;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.Translations;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ChangeListener;
import javafx.collections.ListChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * Shows the state of the cluster, the number of active and waiting runs, the run that ended last,
 * and the current tasks with a button to cancel them.
 */
final class StatusBar implements AutoCloseable {
  private static final double BAR = 90;
  private static final double MIN_WIDTH_FOR_COPIES = 900;

  private final PageContext context;
  private final Translations texts;
  private final HBox node = new HBox();
  private final Region dot = new Region();
  private final Label source = new Label();
  private final Label counts = new Label();
  private final LastEndedRunLabel lastEndedRun;
  private final Label copies = new Label();
  private final HBox tasks = new HBox(8);
  private final ChangeListener<Object> changed = (o, before, now) -> refresh();
  private final ListChangeListener<RunningTask> tasksChanged = change -> showTasks();

  StatusBar(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.lastEndedRun = new LastEndedRunLabel(context);
    node.getStyleClass().add("status-bar-line");
    dot.getStyleClass().add("status-dot");
    tasks.setAlignment(Pos.CENTER_RIGHT);
    source.setMinWidth(Label.USE_PREF_SIZE);
    counts.setMinWidth(Label.USE_PREF_SIZE);
    // There is not enough space for this label and a task, or in a narrow window.
    copies
        .visibleProperty()
        .bind(
            Bindings.isEmpty(tasks.getChildren())
                .and(node.widthProperty().greaterThan(MIN_WIDTH_FOR_COPIES)));
    copies.managedProperty().bind(copies.visibleProperty());
    node.getChildren()
        .addAll(dot, source, counts, lastEndedRun.node(), LabelFactory.spacer(), tasks, copies);
    context.live().status().addListener(changed);
    context.connection().state().addListener(changed);
    context.connection().snapshot().addListener(changed);
    context.tasks().listed().addListener(tasksChanged);
    refresh();
    showTasks();
  }

  Node node() {
    return node;
  }

  void refresh() {
    boolean current = context.connection().state().get() instanceof ConnectionState.Connected;
    ClusterView view = current ? context.connection().snapshot().get().cluster() : null;
    ClusterCondition condition = ClusterCondition.of(context);
    source.setText(condition.word() + " · " + facts(condition));
    condition.tone().applyTo(dot);
    counts.setText(view == null ? "" : texts.get("shell.counts", view.running(), view.queued()));
    lastEndedRun.refresh();
    copies.setText(
        view == null
            ? ""
            : texts.get("shell.copies", view.health().copies()) + "  ·  " + view.version());
  }

  /** A problem is more important than the delay of the charts. */
  private String facts(ClusterCondition condition) {
    long delay = context.live().status().get().delayMillis();
    return condition.tone() == StatusTone.SUCCESS && delay >= 0
        ? texts.get("shell.live", delay)
        : condition.facts();
  }

  /** Shows the oldest task and the number of others. */
  private void showTasks() {
    tasks.getChildren().clear();
    lastEndedRun.refresh();
    if (context.tasks().listed().isEmpty()) {
      return;
    }
    RunningTask first = context.tasks().listed().get(0);
    int others = context.tasks().listed().size() - 1;
    Label title = new Label(first.title() + (others > 0 ? " +" + others : ""));
    ProgressBar bar = new ProgressBar();
    bar.setPrefWidth(BAR);
    bar.progressProperty().bind(first.share());
    Label message = new Label();
    message.textProperty().bind(first.message());
    tasks
        .getChildren()
        .addAll(
            title,
            bar,
            message,
            Buttons.icon(Material2AL.CLOSE, texts.get("shell.cancel"), first::cancel));
  }

  @Override
  public void close() {
    context.live().status().removeListener(changed);
    context.connection().state().removeListener(changed);
    context.connection().snapshot().removeListener(changed);
    context.tasks().listed().removeListener(tasksChanged);
  }
}
