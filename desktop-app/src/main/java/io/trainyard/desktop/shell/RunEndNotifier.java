package io.trainyard.desktop.shell;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javafx.beans.value.ChangeListener;

/**
 * Notifies the user when runs end or scripts fall silent. Runs that end soon after each other share
 * a notification.
 */
final class RunEndNotifier implements AutoCloseable {
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  private final PageContext context;
  private final RunEndNotifications notifications;
  private final Map<String, RunState> known = new HashMap<>();
  private final Set<String> silent = new HashSet<>();
  private final List<RunView> recent = new ArrayList<>();
  private final ChangeListener<ClusterSnapshot> changed =
      (o, before, now) -> checkForEndedRuns(now.ownRuns());
  private Instant lastEnd = Instant.EPOCH;

  RunEndNotifier(PageContext context) {
    this.context = context;
    this.notifications = new RunEndNotifications(context);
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
        notifications.showSilent(run);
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

  /** The last word of the keys that say how a run has ended. Guessing is no success. */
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
      notifications.showOne(recent.get(0));
    } else {
      notifications.showSeveral(List.copyOf(recent));
    }
  }

  @Override
  public void close() {
    context.connection().snapshot().removeListener(changed);
  }
}
