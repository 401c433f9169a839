package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.system.download.Download;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** How far a start or a move of the data is, and for how long it has run. */
final class StartProgress {
  /** Twice the time that the start of a standard cluster usually takes. */
  private static final Duration SLOW = Duration.ofMinutes(1);

  private final PageContext context;
  private final Translations texts;
  private final VBox node = new VBox(12);
  private final Label title = LabelFactory.of("", "card-title");
  private final VBox services = new VBox();
  private final ProgressMeter meter = new ProgressMeter();
  private final Label note = LabelFactory.optional("muted");
  private final Label clock = LabelFactory.muted("");
  private final Map<String, Instant> upSince = new HashMap<>();
  private final Timeline clockTimer = UiTimers.every(javafx.util.Duration.millis(200), this::tick);
  private Instant began = Instant.EPOCH;
  private Instant slowFrom = Instant.MAX;

  StartProgress(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    note.setId("start-note");
    services.managedProperty().bind(services.visibleProperty());
  }

  /** Starts the clock, and returns what to show. */
  Node begin() {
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
    title.setText(texts.get("welcome.gettingReady"));
    clockTimer.play();
    node.getChildren()
        .setAll(
            LabelFactory.line(10, title, clock, LabelFactory.spacer(), details),
            meter,
            note,
            services);
    return node;
  }

  void end() {
    clockTimer.stop();
  }

  /** Shows the progress of work that precedes the start, such as a backup. */
  void showWork(String what, double fraction) {
    title.setText(what);
    meter.show(fraction);
  }

  /** Sets when the start counts as slow. */
  void expect(StartIntent intent) {
    slowFrom = began.plus(SLOW.multipliedBy(intent == StartIntent.FULL ? 2 : 1));
  }

  /** Replaces the bar by a line of Compose's output, and returns what sets that line. */
  Consumer<String> showOutput() {
    note.setText(texts.get("welcome.dockerText"));
    Label lastLine = LabelFactory.of("", "mono", "muted");
    node.getChildren().set(node.getChildren().indexOf(meter), lastLine);
    node.lookup("#start-details").setVisible(false);
    return lastLine::setText;
  }

  /** How much of a move is done, or else how many services are up. */
  static double fractionDone(LocalClusterStatus status) {
    double up = (double) status.services().stream().filter(ServiceStatus::isUp).count();
    return status
        .move()
        .map(move -> stepsDone(move) / MoveProgress.Step.values().length)
        .orElse(up / Math.max(1, status.services().size()));
  }

  private static double stepsDone(MoveProgress move) {
    return List.of(MoveProgress.Step.values()).indexOf(move.step()) + move.percent() / 100.0;
  }

  /** Returns what shows the download of Java. Any thread may call it. */
  Download.Progress javaProgress() {
    AtomicLong shown = new AtomicLong(-1);
    return (bytes, of) -> {
      long megabytes = bytes / 1_000_000;
      if (shown.getAndSet(megabytes) != megabytes) {
        String text = texts.get("welcome.java", megabytes, of / 1_000_000);
        context.tasks().ui().execute(() -> note.setText(text));
      }
    };
  }

  void show(LocalClusterStatus status) {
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
    meter.show(fractionDone(status));
    showMove(status.move());
  }

  /** A move takes as long as it takes, so the start counts as slow only from its end. */
  private void showMove(Optional<MoveProgress> move) {
    if (move.isPresent()) {
      String step = move.get().step().name().toLowerCase(Locale.ROOT);
      title.setText(texts.get("welcome.switching"));
      note.setText(texts.get("welcome.move." + step, move.get().percent() / 100.0));
      slowFrom = context.clock().instant().plus(SLOW.multipliedBy(2));
    } else {
      title.setText(texts.get("welcome.gettingReady"));
    }
  }

  private Node line(ServiceStatus service) {
    Instant up = upSince.get(service.name());
    String after = up == null ? "" : texts.get("welcome.after", time(Duration.between(began, up)));
    StatePill state =
        new StatePill(StatusTone.of(service.state()), texts.of("service.", service.state()));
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

  /** Formats a time with tenths of a second, so that users see it move. */
  private String time(Duration elapsed) {
    return elapsed.compareTo(Duration.ofMinutes(1)) < 0
        ? texts.get("welcome.elapsed", texts.formats().fixed(elapsed.toMillis() / 1000.0, 1))
        : texts.formats().duration(elapsed);
  }
}
