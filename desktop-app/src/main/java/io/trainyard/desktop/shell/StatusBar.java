package io.trainyard.desktop.shell;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.Translations;
import javafx.beans.value.ChangeListener;
import javafx.collections.ListChangeListener;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.material2.Material2AL;

/** Counts the active and waiting runs, and shows the current tasks with a button to cancel them. */
final class StatusBar extends HBox implements AutoCloseable {
  private static final double BAR = 90;

  private final PageContext context;
  private final Translations texts;
  private final Label counts = new Label();
  private final HBox tasks = new HBox(8);
  private final ChangeListener<Object> changed = (o, before, now) -> refresh();
  private final ListChangeListener<RunningTask> tasksChanged = change -> showTasks();

  StatusBar(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    getStyleClass().add("status-bar-line");
    tasks.setAlignment(Pos.CENTER_RIGHT);
    counts.setMinWidth(Label.USE_PREF_SIZE);
    getChildren().addAll(counts, LabelFactory.spacer(), tasks);
    context.connection().state().addListener(changed);
    context.connection().snapshot().addListener(changed);
    context.tasks().listed().addListener(tasksChanged);
    refresh();
    showTasks();
  }

  private void refresh() {
    boolean current = context.isConnected();
    ClusterView view = current ? context.snapshot().cluster() : null;
    counts.setText(view == null ? "" : texts.get("shell.counts", view.running(), view.queued()));
  }

  /** Shows the oldest task and the number of others. */
  private void showTasks() {
    tasks.getChildren().clear();
    if (context.tasks().listed().isEmpty()) {
      return;
    }
    RunningTask first = context.tasks().listed().get(0);
    int others = context.tasks().listed().size() - 1;
    Label title = new Label(first.title() + (others > 0 ? " +" + others : ""));
    ProgressBar bar = new ProgressBar();
    bar.setPrefWidth(BAR);
    bar.progressProperty().bind(first.fraction());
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
    context.connection().state().removeListener(changed);
    context.connection().snapshot().removeListener(changed);
    context.tasks().listed().removeListener(tasksChanged);
  }
}
