package io.trainyard.desktop.control;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchState;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.Arrays;
import java.util.Locale;
import javafx.scene.Node;

/** The severity of a state. Always show it with a text, never by colour alone. */
public enum StatusTone {
  SUCCESS,
  WARNING,
  DANGER,
  NEUTRAL;

  /** The name of its style class and pseudo-class. */
  public String style() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Gives a node the style class of this tone alone. */
  public void applyTo(Node node) {
    node.getStyleClass().removeAll(Arrays.stream(values()).map(StatusTone::style).toList());
    node.getStyleClass().add(style());
  }

  /** A model that is not clearly better than guessing, or misses its rare class, is no success. */
  public static StatusTone of(RunView run) {
    return EstimateTexts.isNearChance(run)
            || EstimateTexts.missesCases(run)
            || DisplayedState.of(run) == DisplayedState.NO_CONTACT
        ? WARNING
        : of(run.state());
  }

  public static StatusTone of(RunState state) {
    return switch (state) {
      case STARTING, RUNNING, SUCCEEDED -> SUCCESS;
      case PAUSING, PAUSED -> WARNING;
      case FAILED -> DANGER;
      case QUEUED, CANCELLED -> NEUTRAL;
    };
  }

  public static StatusTone of(SearchState state) {
    return switch (state) {
      case RUNNING, FINISHED -> SUCCESS;
      case PAUSED -> WARNING;
      case CANCELLED -> NEUTRAL;
    };
  }

  public static StatusTone of(Health.State state) {
    return switch (state) {
      case UP -> SUCCESS;
      case DEGRADED -> WARNING;
      case DOWN -> DANGER;
    };
  }

  public static StatusTone of(ServiceStatus.State state) {
    return switch (state) {
      case UP -> SUCCESS;
      case STARTING, STOPPING -> WARNING;
      case SILENT, RESTARTING -> DANGER;
      case WAITING, DOWN -> NEUTRAL;
    };
  }
}
