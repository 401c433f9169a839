package io.trainyard.data.array;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureSize;
import io.trainyard.data.picture.PictureStaging;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Stages the pictures of arrays with their labels, and says how they were read. */
final class ArrayStaging {
  private static final int MAX_NAMED = 3;

  private final FileStaging files;
  private final UploadOptions options;
  private final List<LabelledArrays> splits;
  private final PictureStaging staged;

  /** The first split has the training data, which decides what the label is. */
  ArrayStaging(FileStaging files, UploadOptions options, List<LabelledArrays> splits) {
    this.files = files;
    this.options = options;
    this.splits = splits;
    this.staged = new PictureStaging(files, options);
  }

  /** Takes all arrays of the files, so that a note can name those that are left out. */
  ParsedDataset read(List<NpyArray> all) throws IOException {
    List<NpyArray> unused = new ArrayList<>(all);
    List<String> scaled = new ArrayList<>();
    for (LabelledArrays split : splits) {
      PictureArray pictures = PictureArray.of(split.pictures(), split.layout());
      LabelArray labels = LabelArray.read(split.labels());
      if (split.split() == Split.TRAINING) {
        chooseLabel(split, labels);
      }
      pictures.forEach(
          (index, pixels) -> add(split, pictures.nameOf(index), labels.get(index), pixels));
      if (pictures.white() == 1) {
        scaled.add(split.pictures().name());
      }
      unused.removeAll(List.of(split.pictures(), split.labels()));
    }
    note(ImportNote.ARRAYS_SCALED, scaled);
    note(ImportNote.ARRAYS_UNUSED, unused.stream().map(NpyArray::name).toList());
    return staged.toDataset();
  }

  private void chooseLabel(LabelledArrays training, LabelArray labels) {
    boolean number =
        options.predict() == null ? labels.hasFractions() : options.predict() == LabelKind.NUMBER;
    if (number) {
      files.labelAsNumber(training.labels().name());
    }
    ImportNote note = number ? ImportNote.NUMBERS_FROM_ARRAY : ImportNote.CLASSES_FROM_ARRAY;
    files.notes().add(note.sentence(training.pictures().withShape(), training.labels().name()));
  }

  private void add(LabelledArrays split, String name, Optional<String> label, RgbPixels pixels)
      throws IOException {
    if (label.isPresent()) {
      staged.prepareFor(
          new PictureSize(pixels.rows(), pixels.columns()), splits.get(0).layout().count());
      staged.add(SplitAndClass.of(split.split(), label), ItemOrigin.ofFile(name), pixels);
    } else {
      files
          .faults()
          .add(DatasetFault.ofFile(name, "has no usable label in " + split.labels().name()));
    }
  }

  private void note(ImportNote note, List<String> arrays) {
    NamingNotes.of(note, arrays, MAX_NAMED).ifPresent(files.notes()::add);
  }
}
