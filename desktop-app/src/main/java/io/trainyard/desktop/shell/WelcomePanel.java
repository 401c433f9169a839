package io.trainyard.desktop.shell;

import io.trainyard.contract.download.Download;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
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
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** Asks for data while no cluster is running, and keeps that data in view while one starts. */
final class WelcomePanel {
  /** Twice the time that the start of a standard cluster usually takes. */
  private static final Duration SLOW = Duration.ofMinutes(1);

  private final PageContext context;
  private final Translations texts;
  private final LocalClusterControl localCluster;
  private final ComposeControl compose;
  private final Runnable onStarted;
  private final VBox column = new VBox(16);
  private final ScrollPane node = new ScrollPane(column);
  private final DropInvitation invitation;
  private final Hyperlink elsewhere;
  private final VBox card = new VBox(12);
  private final VBox services = new VBox();
  private final ProgressMeter meter = new ProgressMeter();
  private final Label note = LabelFactory.wrapped("", "muted");
  private final Label clock = LabelFactory.muted("");
  private final Map<String, Instant> upSince = new HashMap<>();
  private final Timeline clockTimer =
      new Timeline(new KeyFrame(javafx.util.Duration.millis(200), e -> tick()));
  private @Nullable RunningTask starting;
  private Instant began = Instant.EPOCH;
  private Instant slowFrom = Instant.MAX;
  private boolean failed;
  private @Nullable WaitingDataCard data;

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
    invitation = new DropInvitation(context);
    elsewhere = new Hyperlink(texts.get("welcome.services"));
    elsewhere.setOnAction(event -> context.navigation().open(PageName.SERVICES));
    elsewhere.setId("open-services");
    card.getStyleClass().add("card");
    note.setId("start-note");
    note.managedProperty().bind(note.textProperty().isNotEmpty());
    services.managedProperty().bind(services.visibleProperty());
    column.setAlignment(Pos.CENTER);
    column.getStyleClass().addAll("page", "welcome");
    node.setFitToWidth(true);
    node.setFitToHeight(true);
    clockTimer.setCycleCount(Timeline.INDEFINITE);
    arrange();
  }

  Node node() {
    return node;
  }

  /** Whether a cluster is starting. Its progress then stays visible. */
  boolean isBusy() {
    return starting != null;
  }

  /** Whether the cluster has started, and the data still waits for its first answer. */
  boolean awaitsAnswer() {
    return data != null && !card.getChildren().isEmpty() && !failed;
  }

  /** Shows what the user wants to train on, until {@link #clear}. */
  void showData(String name, List<Path> files) {
    data = new WaitingDataCard(context, name, files);
    arrange();
  }

  /** Asks for data again. */
  void clear() {
    data = null;
    failed = false;
    card.getChildren().clear();
    clockTimer.stop();
    arrange();
  }

  /** Removes the reason why an earlier start failed. */
  void clearFailure() {
    if (failed) {
      clear();
    }
  }

  private void arrange() {
    List<Node> parts = new ArrayList<>();
    boolean hasCard = !card.getChildren().isEmpty();
    if (data != null || !hasCard) {
      parts.add(data == null ? invitation : data);
    }
    if (hasCard) {
      parts.add(card);
    }
    if (failed || !hasCard) {
      parts.add(elsewhere);
    }
    column.getChildren().setAll(parts);
  }

  private void showFailure(Exception failure, Runnable again) {
    failed = true;
    clockTimer.stop();
    FailureMessage message = FailureMessage.of(texts, failure);
    Button retry = Buttons.of(texts.get("models.retry"), again);
    retry.setId("start-again");
    Button copy =
        Buttons.of(texts.get("failure.copy"), () -> ClipboardText.copy(message.details()));
    card.getChildren()
        .setAll(
            new ProblemBox(StatusTone.DANGER, message.happened(), message.means()),
            LabelFactory.line(8, retry, copy));
    arrange();
  }

  private void showProgress() {
    failed = false;
    began = context.clock().instant();
    slowFrom = Instant.MAX;
    upSince.clear();
    services.getChildren().clear();
    note.setText("");
    meter.show(0);
    ToggleButton details =
        new ToggleButton(texts.get("welcome.details"), new FontIcon(Material2AL.EXPAND_MORE));
    details
        .getGraphic()
        .rotateProperty()
        .bind(Bindings.when(details.selectedProperty()).then(0).otherwise(-90));
    details.getStyleClass().add("expander");
    details.setId("start-details");
    services.visibleProperty().bind(details.selectedProperty());
    Label title = LabelFactory.of(texts.get("welcome.gettingReady"), "card-title");
    card.getChildren()
        .setAll(
            LabelFactory.line(10, title, clock, LabelFactory.spacer(), details),
            meter,
            note,
            services);
    clockTimer.play();
    arrange();
  }

  /**
   * Shows the latest line of Compose, because the services report nothing before they are ready.
   */
  void startContainers() {
    showProgress();
    note.setText(texts.get("welcome.dockerText"));
    Label lastLine = LabelFactory.of("", "mono", "muted");
    card.getChildren().set(card.getChildren().indexOf(meter), lastLine);
    card.lookup("#start-details").setVisible(false);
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
    running.onEnd(
        () -> {
          starting = null;
          if (running.isCancelled()) {
            clear();
          }
        });
  }

  /** Starts a cluster on this computer. */
  void start(boolean full) {
    showProgress();
    slowFrom = began.plus(SLOW.multipliedBy(full ? 2 : 1));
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
            .onFailure(failure -> showFailure(failure, () -> start(full))));
  }

  private Download.Progress javaProgress() {
    AtomicLong shown = new AtomicLong(-1);
    return (bytes, of) -> {
      long megabytes = bytes / 1_000_000;
      if (shown.getAndSet(megabytes) != megabytes) {
        String text = texts.get("welcome.java", megabytes, of / 1_000_000);
        context.tasks().ui().execute(() -> note.setText(text));
      }
    };
  }

  private void show(LocalClusterStatus status) {
    // The first status ends a download of Java.
    if (services.getChildren().isEmpty()) {
      note.setText("");
    }
    services.getChildren().clear();
    for (ServiceStatus service : status.services()) {
      if (service.isUp()) {
        upSince.putIfAbsent(service.name(), context.clock().instant());
      }
      services.getChildren().add(line(service));
    }
    meter.show((double) upSince.size() / Math.max(1, status.services().size()));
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
    Instant now = context.clock().instant();
    clock.setText(time(Duration.between(began, now)));
    if (now.isAfter(slowFrom) && note.getText().isEmpty()) {
      note.setText(texts.get("welcome.slow"));
    }
  }

  /** With tenths of a second, so that users see it move. */
  private String time(Duration elapsed) {
    return elapsed.compareTo(Duration.ofMinutes(1)) < 0
        ? texts.get("welcome.elapsed", texts.formats().fixed(elapsed.toMillis() / 1000.0, 1))
        : texts.formats().duration(elapsed);
  }

  private void started(LocalClusterStatus status) {
    context.connection().refresh();
    finish();
  }

  private void containersStarted(SavedCluster docker) {
    context.preferences().change(now -> now.withClusterInUse(docker));
    finish();
  }

  private void finish() {
    if (data == null) {
      clear();
    }
    onStarted.run();
  }

  /** With a cluster selected, another panel replaces this one and would hide the failure. */
  private void containersFailed(Exception failure) {
    showFailure(failure, this::startContainers);
    if (context.preferences().get().cluster() != null) {
      context.notifications().failed(texts.get("welcome.docker"), failure);
    }
  }
}
