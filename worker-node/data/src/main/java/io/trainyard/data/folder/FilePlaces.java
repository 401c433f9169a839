package io.trainyard.data.folder;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import java.util.Optional;

/**
 * Finds the split and the class of each picture: by its folders, or else by a table or its name.
 *
 * @param note a sentence that says where the classes come from, if not from the folders
 */
public record FilePlaces(
    FolderLayout layout, ClassSource source, Optional<String> note, LabelChoice choice) {
  public SplitAndClass find(ArchivePath picture) {
    SplitAndClass place = layout.find(picture);
    return place.className().isPresent()
            && !(source instanceof LabelTable table && table.isAboveFolders())
        ? place
        : new SplitAndClass(place.split(), source.classOf(picture));
  }

  /** What the label is called if it is a number. */
  public Optional<String> numberName() {
    return source instanceof LabelTable table
        ? table.numberName()
        : Optional.of("number").filter(name -> choice.kind() == LabelKind.NUMBER);
  }

  /** Whether a file is used although it is no picture: it may be the table with the classes. */
  public boolean isUsed(ArchivePath file) {
    return file.isTable() && source instanceof LabelTable;
  }
}
