package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A draft as the cluster takes it.
 *
 * @param files those that the additions name by their position
 */
record DraftRequest(VersionRequest changes, List<Path> files) {

  /** {@code onto} is the id of a newer version to which the changes are carried over. */
  static DraftRequest of(Draft draft, @Nullable String onto) {
    Map<Path, Integer> parts = new LinkedHashMap<>();
    List<Correction> corrections = new ArrayList<>();
    List<Addition> additions = new ArrayList<>();
    for (Decision decision : draft.decisions().values()) {
      Subject item = decision.subject();
      if (item.stored()) {
        corrections.add(
            new Correction(
                item.split(), item.index(), null, null, action(decision), decision.label()));
      } else if (decision.adds()) {
        Integer part =
            item.path().map(file -> parts.computeIfAbsent(file, any -> parts.size())).orElse(null);
        additions.add(new Addition(part, item.item(), item.cells(), null, decision.label()));
      }
    }
    return new DraftRequest(
        new VersionRequest(corrections, draft.classes(), additions, onto, null),
        List.copyOf(parts.keySet()));
  }

  private static String action(Decision decision) {
    return switch (decision.action()) {
      case LABEL, SAVED -> Correction.LABEL;
      case CONFIRM -> Correction.CONFIRM;
      case LEAVE_OUT -> Correction.LEAVE_OUT;
    };
  }
}
