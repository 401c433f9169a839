package io.trainyard.desktop.shell;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ChangeListener;

/**
 * Notifies the user when runs end or scripts fall silent. Runs that end soon after each other share
 * a notification.
 */
final class RunEndNotifier implements AutoCloseable {
  private static final Duration TOGETHER = Duration.ofSeconds(30);
  private static final String TOPIC = "ended runs";
  private static final List<String> ENDS =
      List.of("succeeded", "guessing", "repeating", "stopped_early", "failed", "cancelled");

  private final PageContext context;
  private final Translations texts;
  private final Map<String, RunState> known = new HashMap<>();
  private final Set<String> silent = new HashSet<>();
  private final List<RunView> recent = new ArrayList<>();
  private final ChangeListener<ClusterSnapshot> changed =
      (o, before, now) -> checkForEndedRuns(now.ownRuns());
  private Instant lastEnd = Instant.EPOCH;

  RunEndNotifier(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    checkForEndedRuns(context.snapshot().ownRuns());
    context.connection().snapshot().addListener(changed);
  }

  private void checkForEndedRuns(List<RunView> runs) {
    List<RunView> ended = new ArrayList<>();
    for (RunView run : runs) {
      RunState before = known.put(run.runId(), run.state());
      if (before != null && !before.isTerminal() && run.state().isTerminal()) {
        ended.add(run);
      }
      if (DisplayedState.of(run) != DisplayedState.NO_CONTACT) {
        silent.remove(run.runId());
      } else if (silent.add(run.runId()) && before != null) {
        showSilent(run);
      }
    }
    if (!ended.isEmpty()) {
      notifyUser(ended);
    }
  }

  /** The name of the run and how it ended. */
  static String title(Translations texts, RunView run) {
    return texts.get("shell.ended." + ending(run), RunTexts.name(run));
  }

  /** The suffix of the text keys for how a run has ended. A model at chance level has its own. */
  static String ending(RunView run) {
    return EstimateTexts.isNearChance(run)
        ? (EstimateTexts.isForecast(run) ? "repeating" : "guessing")
        : DisplayedState.of(run).name().toLowerCase(Locale.ROOT);
  }

  private void notifyUser(List<RunView> ended) {
    Instant now = context.clock().instant();
    if (lastEnd.plus(TOGETHER).isBefore(now)) {
      recent.clear();
    }
    lastEnd = now;
    recent.addAll(ended);
    if (recent.size() == 1) {
      showOne(recent.get(0));
    } else {
      showSeveral(List.copyOf(recent));
    }
  }

  @Override
  public void close() {
    context.connection().snapshot().removeListener(changed);
  }

  /** A run whose model is not clearly better than guessing is no success. */
  void showOne(RunView run) {
    boolean guessing = EstimateTexts.isNearChance(run);
    String title = title(texts, run);
    boolean explained =
        run.state() == RunState.FAILED || DisplayedState.of(run) == DisplayedState.STOPPED_EARLY;
    EstimateTexts words = new EstimateTexts(texts);
    String text =
        explained
            ? ReasonTexts.sentence(texts, run)
            : EstimateTexts.of(run)
                .map(words::expectation)
                .or(() -> new ScriptTexts(texts).result(run, context.snapshot().goalOf(run)))
                .orElse("");

    Kind kind = guessing ? Kind.WARNING : kind(run.state());
    context.notifications().show(new Notification(kind, TOPIC, title, text, open(run)));
  }

  /** All scripts share one topic, because a network failure disconnects many of them at once. */
  void showSilent(RunView script) {
    String title = texts.get("script.silent", RunTexts.name(script));
    context
        .notifications()
        .show(
            new Notification(
                Kind.WARNING,
                "silent scripts",
                title,
                texts.get("script.silent.hint", ScriptLimits.FAILURE_WITHOUT_CONTACT.toHours()),
                open(script)));
  }

  private List<Action> open(RunView run) {
    return List.of(
        new Action(texts.get("shell.openRun"), () -> context.navigation().openRun(run.runId())));
  }

  private static Kind kind(RunState state) {
    return switch (state) {
      case FAILED -> Kind.ERROR;
      case SUCCEEDED -> Kind.SUCCESS;
      default -> Kind.INFO;
    };
  }

  /** Summarises runs that ended at nearly the same time. */
  void showSeveral(List<RunView> runs) {
    List<String> counts = new ArrayList<>();
    for (String ending : ENDS) {
      long count = runs.stream().map(RunEndNotifier::ending).filter(ending::equals).count();
      if (count > 0) {
        counts.add(texts.get("shell.ended.count." + ending, count));
      }
    }
    String text = String.join(", ", counts) + ".";
    String best =
        best(runs).filter(run -> comparable(runs).size() > 1).map(this::bestText).orElse("");
    boolean failed =
        runs.stream()
            .anyMatch(run -> run.state() == RunState.FAILED || EstimateTexts.isNearChance(run));
    context
        .notifications()
        .show(
            new Notification(
                failed ? Kind.WARNING : Kind.SUCCESS,
                TOPIC,
                texts.get("shell.ended.several", runs.size()),
                best.isEmpty() ? text : text + "\n" + best,
                List.of(openSeveral(runs))));
  }

  /** Returns the runs that succeeded if all trained on one dataset; other scores do not compare. */
  private static List<RunView> comparable(List<RunView> runs) {
    List<RunView> succeeded = runs.stream().filter(run -> run.result() != null).toList();
    return succeeded.stream().map(RunView::datasetId).distinct().count() == 1
        ? succeeded
        : List.of();
  }

  private static Optional<RunView> best(List<RunView> runs) {
    return comparable(runs).stream()
        .min(Comparator.comparing(SharedItems.of(runs)::score, Score.BEST_FIRST));
  }

  private String bestText(RunView run) {
    return texts.get("shell.ended.best", new EstimateTexts(texts).figure(run), RunTexts.name(run));
  }

  /** Compares the runs that succeeded, if their number allows it. */
  private Action openSeveral(List<RunView> runs) {
    List<String> ids = comparable(runs).stream().map(RunView::runId).toList();
    return Comparison.allows(ids.size())
        ? new Action(texts.get("runs.compare"), () -> context.navigation().compare(ids))
        : new Action(texts.get("shell.showRuns"), () -> context.navigation().open(PageName.MODELS));
  }
}
