package io.trainyard.desktop.cluster;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchState;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Who needs the services on this computer, which decides whether they end with the window. */
public enum LocalUse {
  /** The window has not started them, or they are stopped. */
  NOT_OURS,
  IDLE,
  /** A run or a search is active or waits, whoever has submitted it. */
  TRAINING,
  /** Other programs have got predictions and may ask again, or data is being sent or fetched. */
  SERVING,
  /** The data is moving to the other mode. */
  MOVING,
  /** The master does not answer. */
  UNKNOWN;

  private static final Pattern SERVED =
      Pattern.compile(
          "^trainyard_http_(predictions_total\\{[^}]*client=\"other\""
              + "|calls_active\\{[^}]*pool=\"(transfers|batches)\"[^}]*} [1-9])",
          Pattern.MULTILINE);

  /** Asks the master now, because a script may just have submitted a run. Blocks. */
  static LocalUse of(TrainyardClient master) {
    try {
      ClusterView view = master.cluster().view();
      if (view.queued() + view.running() > 0
          || master.searches().list().searches().stream()
              .anyMatch(search -> search.state() == SearchState.RUNNING)) {
        return TRAINING;
      }
      return SERVED.matcher(master.cluster().metrics()).find() ? SERVING : IDLE;
    } catch (TrainyardException e) {
      LoggerFactory.getLogger(LocalUse.class)
          .atInfo()
          .addKeyValue("why", e.getMessage())
          .log("The master did not say whether it is needed");
      return UNKNOWN;
    }
  }
}
