package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import java.util.List;
import java.util.Set;

/**
 * Finds the codes of import notes. Datasets store their warnings only as English sentences, and a
 * {@link DatasetFault} has only a sentence, too; this is the one place where the node reads them.
 */
public final class NoteCodes {
  private NoteCodes() {}

  /** The warnings that state one of these notes, with their values. */
  public static List<ImportNote.Found> find(Set<ImportNote> notes, List<String> warnings) {
    return warnings.stream()
        .flatMap(warning -> ImportNote.find(warning).stream())
        .filter(found -> notes.contains(found.note()))
        .toList();
  }

  /** The warnings that state none of these notes. */
  public static List<String> without(Set<ImportNote> notes, List<String> warnings) {
    return warnings.stream().filter(warning -> find(notes, List.of(warning)).isEmpty()).toList();
  }

  public static boolean isCauseOf(ImportNote note, DatasetFault fault) {
    return note.in(fault.why()).isPresent();
  }
}
