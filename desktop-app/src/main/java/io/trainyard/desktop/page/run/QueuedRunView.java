package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.KeyFigureLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.PreparationProgress;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What a run waits for, and the runs before it. */
final class QueuedRunView extends HBox {
  private static final int MAX_LINES = 6;

  /** The order of the queue: runs of users before trials, higher priorities, older runs. */
  private static final Comparator<RunView> QUEUE =
      Comparator.comparing((RunView run) -> run.trial() != null)
          .thenComparing(Comparator.comparingInt(RunView::priority).reversed())
          .thenComparing(RunView::submittedAt);

  private final Translations texts;
  private final KeyFigureLabel place;
  private final Label reason = LabelFactory.wrapped("", "medium");
  private final VBox before = new VBox(8);
  private final TitledCard others;

  QueuedRunView(Translations texts) {
    super(16);
    this.texts = texts;
    this.place = new KeyFigureLabel(texts.get("run.queue.place"));
    TitledCard waiting =
        new TitledCard(
            texts.get("run.queue"),
            place,
            reason,
            LabelFactory.wrapped(texts.get("run.queue.hint"), "muted"));
    others = new TitledCard(texts.get("run.queue.before"), before);
    for (TitledCard card : List.of(waiting, others)) {
      setHgrow(card, Priority.ALWAYS);
      card.setPrefWidth(400);
      card.setMinWidth(0);
      getChildren().add(card);
    }
  }

  /** Whether a run has nothing else to show yet. */
  static boolean isFor(RunView run) {
    return run.startedAt() == null && !run.state().isTerminal();
  }

  /** The place of a run in the queue, from 1; 0 if it does not wait in the queue. */
  static int placeOf(RunView run, List<RunView> all) {
    return queue(all).stream().map(RunView::runId).toList().indexOf(run.runId()) + 1;
  }

  private static List<RunView> queue(List<RunView> all) {
    return all.stream().filter(run -> run.state() == RunState.QUEUED).sorted(QUEUE).toList();
  }

  /** Shows the run among all runs of the cluster. */
  void show(RunView run, List<RunView> all) {
    int at = placeOf(run, all);
    List<RunView> queue = queue(all);
    // If runs of several people wait, they take turns, and only the master knows the order.
    boolean turns =
        queue.stream().anyMatch(other -> !Objects.equals(other.submittedBy(), run.submittedBy()));
    Nodes.setShown(place, at > 0 && !turns);
    place.show(texts.get("run.figure.of", at, queue.size()));
    // A paused run waits for no other.
    Nodes.setShown(others, at > 0);
    // The card above shows the download of weights.
    reason.setText(PreparationProgress.of(run).isPresent() ? "" : ReasonTexts.sentence(texts, run));
    Stream<RunView> ahead = queue.stream().limit(turns ? 0 : Math.max(0, at - 1));
    List<RunView> first =
        Stream.concat(all.stream().filter(QueuedRunView::isTraining), ahead).toList();
    before.getChildren().setAll(first.stream().limit(MAX_LINES).map(this::line).toList());
    if (first.isEmpty()) {
      before.getChildren().add(LabelFactory.muted(texts.get("run.queue.none")));
    } else if (first.size() > MAX_LINES) {
      int more = first.size() - MAX_LINES;
      before.getChildren().add(LabelFactory.muted(texts.get("run.queue.more", more)));
    }
  }

  /** A script that was started outside the queue takes no worker. */
  private static boolean isTraining(RunView run) {
    return (run.state() == RunState.RUNNING || run.state() == RunState.STARTING)
        && (run.script() == null || run.script().spec().job() != null);
  }

  private Node line(RunView run) {
    Label name = LabelFactory.strong(RunTexts.name(run));
    name.setMinWidth(0);
    String done = isTraining(run) ? new RunTexts(texts).progressText(run) : "";
    return LabelFactory.line(
        10, name, LabelFactory.spacer(), LabelFactory.muted(done), StatePill.of(texts, run));
  }
}
