package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.services.StoppedCard;
import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the pages while Trainyard on this computer is stopped, starts or moves its data, and
 * keeps dropped data in view meanwhile.
 */
final class WelcomePanel extends ScrollPane {
  private final PageContext context;
  private final Translations texts;
  private final LocalClusterControl localCluster;
  private final ComposeControl compose;
  private final Runnable onStarted;
  private final VBox column = new VBox(16);
  private final StoppedCard stopped;
  private final StartProgress progress;
  private final Hyperlink elsewhere;
  private final VBox card = new VBox(12);
  private @Nullable RunningTask starting;
  private boolean failed;
  private boolean switchFailed;
  private Topology home = Topology.embedded();
  private @Nullable WaitingDataCard data;

  WelcomePanel(
      PageContext context,
      LocalClusterControl localCluster,
      ComposeControl compose,
      Runnable onStarted) {
    this.onStarted = onStarted;
    this.context = context;
    this.texts = context.texts();
    this.localCluster = localCluster;
    this.compose = compose;
    stopped = new StoppedCard(context);
    progress = new StartProgress(context);
    elsewhere = new Hyperlink(texts.get("welcome.services"));
    elsewhere.setOnAction(event -> context.navigation().open(PageName.SERVICES));
    elsewhere.setId("open-services");
    card.getStyleClass().add("card");
    column.setAlignment(Pos.CENTER);
    column.getStyleClass().addAll("page", "welcome");
    setContent(column);
    setFitToWidth(true);
    setFitToHeight(true);
    arrange();
  }

  /** Whether a cluster is starting. Its progress then stays visible. */
  boolean isBusy() {
    return starting != null;
  }

  boolean offersStart() {
    return !isBusy() && !failed;
  }

  /** Whether the user has yet to read why a switch has failed, even if the old mode still runs. */
  boolean showsFailedSwitch() {
    return switchFailed;
  }

  /** Whether the start has succeeded, and the first answer is still to come. */
  boolean awaitsAnswer() {
    return !card.getChildren().isEmpty() && !failed;
  }

  /** Shows what the user wants to train on, until {@link #clear}. */
  void showData(String name, List<Path> files) {
    data = new WaitingDataCard(context, name, files);
    arrange();
  }

  /** Offers the start again. */
  void clear() {
    data = null;
    failed = false;
    switchFailed = false;
    card.getChildren().clear();
    progress.end();
    arrange();
  }

  /** Removes an earlier start that has succeeded, or that another one has made up for. */
  void connected() {
    if (!isBusy() && !switchFailed) {
      clear();
    }
  }

  /** Offers the start, unless one is under way or has failed. */
  void stopped(Topology topology) {
    home = topology;
    if (offersStart()) {
      clear();
    }
  }

  private void arrange() {
    List<Node> parts = new ArrayList<>();
    boolean hasCard = !card.getChildren().isEmpty();
    if (data != null) {
      parts.add(data);
    }
    parts.add(hasCard ? card : stopped.node(home));
    if (failed || !hasCard) {
      parts.add(elsewhere);
    }
    column.getChildren().setAll(parts);
  }

  private void showFailure(Exception failure, Runnable again) {
    failed = true;
    progress.end();
    FailureMessage message = FailureMessage.of(texts, failure);
    Button retry = Buttons.withId("start-again", texts.get("models.retry"), again);
    Button copy =
        Buttons.of(texts.get("failure.copy"), () -> ClipboardText.copy(message.details()));
    HBox buttons = LabelFactory.line(8, retry, copy);
    if (switchFailed) {
      Button back =
          Buttons.withId("start-back", texts.get("welcome.back"), this::leaveFailedSwitch);
      buttons.getChildren().add(back);
    }
    card.getChildren()
        .setAll(new ProblemBox(StatusTone.DANGER, message.happened(), message.means()), buttons);
    arrange();
  }

  private void leaveFailedSwitch() {
    clear();
    context.navigation().open(PageName.SERVICES);
  }

  private void showProgress() {
    failed = false;
    switchFailed = false;
    card.getChildren().setAll(progress.begin());
    arrange();
  }

  /** Shows the latest line of Compose, as the services report nothing before they are ready. */
  void startContainers() {
    showProgress();
    Consumer<String> lastLine = progress.showOutput();
    begin(
        BackgroundTask.of(
                texts.get("welcome.starting"),
                task ->
                    compose.start(
                        line -> context.tasks().ui().execute(() -> lastLine.accept(line))))
            .onSuccess(this::containersStarted)
            .onFailure(this::containersFailed));
  }

  private void begin(BackgroundTask<?> start) {
    RunningTask running = context.start(start);
    starting = running;
    running.onEnd(() -> {
      starting = null;
      if (running.isCancelled()) {
        clear();
      }
    });
  }

  /** Starts Trainyard on this computer, or switches its mode. */
  void start(StartIntent intent) {
    showProgress();
    progress.expect(intent);
    begin(
        BackgroundTask.of(texts.get("welcome.starting"), task -> run(intent, task))
            .onSuccess(this::started)
            .onFailure(failure -> {
              switchFailed = intent != StartIntent.HOME;
              showFailure(failure, () -> start(intent));
            }));
  }

  /** Reports progress from the first moment, because an animated bar slows the start down. */
  private LocalClusterStatus run(StartIntent intent, TaskProgressReporter task)
      throws IOException, InterruptedException {
    task.report(0, "");
    return localCluster.start(intent, progress.javaProgress(), status -> show(status, task));
  }

  private void show(LocalClusterStatus status, TaskProgressReporter task) {
    task.report(StartProgress.fractionDone(status), "");
    context.tasks().ui().execute(() -> progress.show(status));
  }

  /** Makes a change, and starts Trainyard afterwards. */
  void start(LocalChange change) {
    showProgress();
    progress.showWork(change.title(), 0);
    begin(
        BackgroundTask.of(change.title(), task -> run(change, task))
            .onSuccess(status -> {
              started(status);
              change.then().run();
            })
            .onFailure(failure -> {
              switchFailed = true;
              showFailure(failure, () -> start(change));
            }));
  }

  private LocalClusterStatus run(LocalChange change, TaskProgressReporter task)
      throws IOException, InterruptedException {
    SupervisorOptions next =
        change
            .work()
            .run((done, total) -> {
              task.reportBytes(done, total);
              context
                  .tasks()
                  .ui()
                  .execute(() -> progress.showWork(change.title(), (double) done / total));
            });
    return localCluster.start(next, progress.javaProgress(), status -> show(status, task));
  }

  private void started(LocalClusterStatus status) {
    context.connection().refresh();
    onStarted.run();
    showNotes(status.wasStartedByThisProcess() ? status.notes() : List.of());
  }

  void showNotes(List<String> ofStart) {
    List<String> notes = new ArrayList<>(localCluster.takeNotes());
    notes.addAll(ofStart);
    if (!notes.isEmpty()) {
      context.inform(texts.get("welcome.notes"), String.join(" ", notes));
    }
  }

  private void containersStarted(SavedCluster docker) {
    context.preferences().change(now -> now.withClusterInUse(docker));
    onStarted.run();
  }

  /** With a cluster selected, another panel replaces this one and would hide the failure. */
  private void containersFailed(Exception failure) {
    showFailure(failure, this::startContainers);
    if (!context.usesLocalCluster()) {
      context.notifications().failed(texts.get("welcome.docker"), failure);
    }
  }
}
