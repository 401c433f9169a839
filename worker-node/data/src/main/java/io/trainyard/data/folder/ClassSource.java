package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import java.util.Optional;

/** Tells the classes of pictures that do not lie in a folder for each class. */
interface ClassSource {
  ClassSource NONE = picture -> Optional.empty();

  Optional<String> classOf(ArchivePath picture);
}
