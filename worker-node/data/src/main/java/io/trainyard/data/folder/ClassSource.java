package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import java.util.Optional;

/** Tells the classes of files that do not lie in a folder for each class. */
interface ClassSource {
  ClassSource NONE = file -> Optional.empty();

  Optional<String> classOf(ArchivePath file);
}
