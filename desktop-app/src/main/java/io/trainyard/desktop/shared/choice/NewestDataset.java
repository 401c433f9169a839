package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.team.Person;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Proposes the user's newest dataset to a form, but each only once, so that a choice stays. */
public final class NewestDataset {
  private String proposed = "";

  /** Returns the name to select, unless the user has added no dataset since the last call. */
  public Optional<String> next(List<DatasetView> stored, Person me) {
    Optional<DatasetView> newest =
        stored.stream()
            .filter(dataset -> me.owns(dataset.submittedBy()))
            .filter(
                dataset -> !dataset.synthetic() && !dataset.hasName(TaskRequest.DEFAULT_DATASET))
            .max(Comparator.comparing(DatasetView::storedAt))
            .filter(dataset -> !dataset.id().equals(proposed));
    newest.ifPresent(dataset -> proposed = dataset.id());
    return newest.map(DatasetView::name);
  }
}
