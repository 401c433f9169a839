package io.trainyard.data.staging;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Makes the notes that name some classes, columns or files. */
public final class NamingNotes {
  private NamingNotes() {}

  public static Optional<String> of(ImportNote note, Collection<String> names, int most) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(note.sentence(Words.some(List.copyOf(names), most)));
  }
}
