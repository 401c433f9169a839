package io.trainyard.data.folder;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import java.util.List;
import java.util.Optional;

/**
 * Finds the split and the class of each file: by its folders, or else by a table or its name.
 *
 * @param notes say where the classes come from, if not from the folders
 */
record FilePlaces(FolderLayout layout, ClassSource source, List<String> notes, LabelChoice choice) {
  SplitAndClass find(ArchivePath file) {
    SplitAndClass place = layout.find(file);
    return place.className().isPresent()
            && !(source instanceof LabelTable table && table.isAboveFolders())
        ? place
        : new SplitAndClass(place.split(), source.classOf(file));
  }

  /** What the label is called if it is a number. */
  Optional<String> numberName() {
    return source instanceof LabelTable table
        ? table.numberName()
        : Optional.of("number").filter(name -> choice.kind() == LabelKind.NUMBER);
  }

  /** Whether a file is used although it is no item: it may be the table with the classes. */
  boolean isUsed(ArchivePath file) {
    return file.isTable() && source instanceof LabelTable;
  }

  Optional<TagLabel> tagLabel() {
    return source instanceof LabelTable table ? table.tagLabel() : Optional.empty();
  }
}
