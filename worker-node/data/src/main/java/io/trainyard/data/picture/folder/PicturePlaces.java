package io.trainyard.data.picture.folder;

import java.util.Optional;

/**
 * Finds the split and the class of each picture: by its folders, or else by a table or its name.
 *
 * @param note a sentence that says where the classes come from, if not from the folders
 */
record PicturePlaces(PictureLayout layout, ClassSource source, Optional<String> note) {
  SplitAndClass find(ArchivePath picture) {
    SplitAndClass place = layout.find(picture);
    return place.className().isPresent()
        ? place
        : new SplitAndClass(place.split(), source.classOf(picture));
  }

  /** Whether a file is used although it is no picture: it may be the table with the classes. */
  boolean isUsed(ArchivePath file) {
    return file.isTable() && source instanceof LabelTable;
  }
}
