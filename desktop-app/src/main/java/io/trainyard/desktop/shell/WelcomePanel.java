package io.trainyard.desktop.shell;

import io.trainyard.contract.download.Download;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.KeyboardShortcutsCard;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.home.SavedCluster;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.datasets.DropInvitation;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/** Asks for data, offers to start a cluster on this computer, and shows the progress. */
final class WelcomePanel {
  private static final double WIDTH = 648;

  private final PageContext context;
  private final Translations texts;
  private final LocalClusterControl localCluster;
  private final ComposeControl compose;
  private final Runnable onStarted;
  private final VBox column = new VBox(16);
  private final ScrollPane node = new ScrollPane(column);
  private final SavedClusterButtons saved;
  private final DropInvitation invitation;
  private final VBox card = new VBox(12);
  private final VBox services = new VBox();
  private final Label clock = LabelFactory.muted("");
  private final Map<String, Instant> upSince = new HashMap<>();
  private final Timeline clockTimer =
      new Timeline(new KeyFrame(javafx.util.Duration.millis(200), e -> tick()));
  private @Nullable RunningTask starting;
  private Instant began = Instant.EPOCH;
  private boolean failed;

  /**
   * Creates the panel.
   *
   * @param onStarted called when a cluster has started
   */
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
    this.saved = new SavedClusterButtons(context);
    card.getStyleClass().add("card");
    card.setMaxWidth(WIDTH);
    card.setMaxHeight(VBox.USE_PREF_SIZE);
    card.setMinHeight(VBox.USE_PREF_SIZE);
    card.setStyle("-fx-padding: 20 24 20 24;");
    invitation = new DropInvitation(context);
    invitation.setMaxWidth(WIDTH);
    invitation.managedProperty().bind(invitation.visibleProperty());
    TitledCard help = KeyboardShortcutsCard.of(texts);
    help.setMaxWidth(WIDTH);
    help.setMinHeight(VBox.USE_PREF_SIZE);
    saved.node().setMaxWidth(WIDTH);
    column.getChildren().addAll(invitation, card, saved.node(), help);
    column.setAlignment(Pos.CENTER);
    column.getStyleClass().add("page");
    node.setFitToWidth(true);
    node.setFitToHeight(true);
    clockTimer.setCycleCount(Timeline.INDEFINITE);
    showStartCard(null);
  }

  Node node() {
    return node;
  }

  /** Whether a cluster is starting. Its progress then stays visible. */
  boolean isBusy() {
    return starting != null;
  }

  /** Removes the reason why an earlier start failed. */
  void clearFailure() {
    if (failed) {
      showStartCard(null);
    }
  }

  private void showStartCard(@Nullable Exception failure) {
    failed = failure != null;
    invitation.setVisible(!failed);
    Button start =
        Buttons.of(Material2MZ.PLAY_ARROW, texts.get("welcome.start"), this::startLocalCluster);
    start.setDefaultButton(true);
    start.setId("start-cluster");
    Button full = Buttons.of(texts.get("welcome.startFull"), () -> start(true));
    Button settings =
        Buttons.of(texts.get("welcome.other"), () -> context.navigation().open(PageName.SETTINGS));
    settings.getStyleClass().add("quiet");
    Button docker = Buttons.of(texts.get("welcome.docker"), this::startContainers);
    docker.setId("start-docker");
    HBox others = LabelFactory.line(8, full, docker, settings);
    card.getChildren()
        .setAll(
            LabelFactory.of(texts.get("welcome.title"), "card-title"),
            LabelFactory.wrapped(texts.get("welcome.text"), "muted"),
            start,
            others,
            LabelFactory.wrapped(texts.get("welcome.note"), "caption"));
    if (failure != null) {
      FailureMessage message = FailureMessage.of(texts, failure);
      ProblemBox note = new ProblemBox(StatusTone.DANGER, message.happened(), message.means());
      Button copy =
          Buttons.of(texts.get("failure.copy"), () -> ClipboardText.copy(message.details()));
      copy.getStyleClass().add("small");
      note.getChildren().add(copy);
      card.getChildren().add(2, note);
    }
  }

  private void showProgress(String text) {
    invitation.setVisible(false);
    began = context.clock().instant();
    upSince.clear();
    services.getChildren().clear();
    Button cancel = Buttons.of(texts.get("welcome.leave"), this::cancelStart);
    cancel.getStyleClass().add("quiet");
    card.getChildren()
        .setAll(
            LabelFactory.of(texts.get("welcome.starting"), "big-title"),
            LabelFactory.wrapped(text, "muted"),
            services,
            LabelFactory.line(8, clock, LabelFactory.spacer(), cancel));
    clockTimer.play();
  }

  /**
   * Shows the latest line of Compose, because the services report nothing before they are ready.
   */
  void startContainers() {
    showProgress(texts.get("welcome.dockerText"));
    Label lastLine = LabelFactory.of("", "mono", "muted");
    services.getChildren().add(lastLine);
    begin(
        BackgroundTask.of(
                texts.get("welcome.starting"),
                progress ->
                    compose.start(
                        line -> context.tasks().ui().execute(() -> lastLine.setText(line))))
            .onSuccess(this::containersStarted)
            .onFailure(this::containersFailed));
  }

  private void begin(BackgroundTask<?> start) {
    RunningTask running = context.start(start);
    starting = running;
    running.onEnd(this::onTaskEnd);
  }

  /** Starts a standard cluster on this computer, unless one is starting. */
  void startLocalCluster() {
    if (!isBusy()) {
      start(false);
    }
  }

  private void start(boolean full) {
    showProgress(texts.get("welcome.startingText"));
    Download.Progress java = javaProgress();
    begin(
        BackgroundTask.of(
                texts.get("welcome.starting"),
                progress ->
                    localCluster.start(
                        full,
                        progress,
                        java,
                        status -> context.tasks().ui().execute(() -> show(status))))
            .onSuccess(this::started)
            .onFailure(this::showStartCard));
  }

  private Download.Progress javaProgress() {
    Label line = LabelFactory.of("", "muted");
    line.setId("java-progress");
    services.getChildren().add(line);
    AtomicLong shown = new AtomicLong(-1);
    return (bytes, of) -> {
      long megabytes = bytes / 1_000_000;
      if (shown.getAndSet(megabytes) != megabytes) {
        String text = texts.get("welcome.java", megabytes, of / 1_000_000);
        context.tasks().ui().execute(() -> line.setText(text));
      }
    };
  }

  private void cancelStart() {
    if (starting != null) {
      starting.cancel();
    }
  }

  private void show(LocalClusterStatus status) {
    services.getChildren().clear();
    for (ServiceStatus service : status.services()) {
      if (service.isUp()) {
        upSince.putIfAbsent(service.name(), context.clock().instant());
      }
      services.getChildren().add(line(service));
    }
  }

  private Node line(ServiceStatus service) {
    Instant up = upSince.get(service.name());
    String after = up == null ? "" : texts.get("welcome.after", time(Duration.between(began, up)));
    StatePill state =
        new StatePill(
            StatusTone.of(service.state()),
            texts.get("service." + service.state().name().toLowerCase(Locale.ROOT)));
    HBox row =
        LabelFactory.line(
            10,
            LabelFactory.strong(service.name()),
            LabelFactory.caption(service.address()),
            LabelFactory.spacer(),
            LabelFactory.caption(after),
            state);
    row.getStyleClass().add("row");
    return row;
  }

  private void tick() {
    clock.setText(time(Duration.between(began, context.clock().instant())));
  }

  /** With tenths of a second, so that users see it move. */
  private String time(Duration elapsed) {
    return elapsed.compareTo(Duration.ofMinutes(1)) < 0
        ? texts.get("welcome.elapsed", texts.formats().fixed(elapsed.toMillis() / 1000.0, 1))
        : texts.formats().duration(elapsed);
  }

  private void started(LocalClusterStatus status) {
    context.connection().refresh();
    onStarted.run();
  }

  private void containersStarted(SavedCluster docker) {
    context.preferences().change(now -> now.withClusterInUse(docker));
    onStarted.run();
  }

  /** With a cluster selected, another panel replaces this one and would hide the failure. */
  private void containersFailed(Exception failure) {
    showStartCard(failure);
    if (context.preferences().get().cluster() != null) {
      context.notifications().failed(texts.get("welcome.docker"), failure);
    }
  }

  private void onTaskEnd() {
    clockTimer.stop();
    starting = null;
    showStartCard(null);
  }
}
