package io.trainyard.node.master.assignment;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.node.run.StateExplanation;
import java.time.Instant;
import java.util.List;

/** Tells whether a dataset is available. Never blocks. */
@FunctionalInterface
public interface DatasetReadiness {

  /** Returns the state of a dataset, by its name or id. May start a look-up in the background. */
  Answer lookUp(String ref);

  /** Returns the ids of the versions before a dataset that has been looked up, the newest first. */
  default List<String> earlierVersions(String datasetId) {
    return List.of();
  }

  sealed interface Answer {
    record Ready(String datasetId, List<DatasetView> versions) implements Answer {

      /** A name means the version that was the newest when the run was submitted. */
      public String idAt(Instant submitted) {
        return versions.stream()
            .filter(view -> !view.storedAt().isAfter(submitted))
            .findFirst()
            .map(DatasetView::id)
            .orElse(datasetId);
      }
    }

    /** The dataset is being looked up or stored. */
    record Pending(StateExplanation reason) implements Answer {}

    /** The dataset was stored, and is being looked up again because it may have been removed. */
    record Confirming() implements Answer {}

    /** The dataset is not available at the moment. */
    record Missing(StateExplanation reason) implements Answer {}
  }
}
