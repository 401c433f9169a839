package io.trainyard.data.array;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.item.Split;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureSize;
import io.trainyard.data.picture.PictureStaging;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.file.Pickles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads .npz files as pictures, and says what to do with single arrays and pickles. Blocking. */
public final class NumpyReader implements DataReader {
  @Override
  public boolean recognises(Upload upload) throws IOException {
    refuseOthers(upload.file());
    if (upload.test().isPresent()) {
      refuseOthers(upload.test().get());
    }
    return NpzFile.matches(upload.file());
  }

  private static void refuseOthers(DatasetFile file) throws IOException {
    byte[] start = file.start(NpyHeader.MAGIC.length());
    if (Pickles.matches(file.name(), start)) {
      throw DatasetErrors.invalidFile(ReasonCode.PICKLE, file.name());
    }
    if (new String(start, StandardCharsets.ISO_8859_1).equals(NpyHeader.MAGIC)) {
      throw DatasetErrors.invalidFile(ReasonCode.SINGLE_ARRAY, file.name());
    }
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    checkOptions(upload);
    String label = upload.options().label();
    try (NpzFile training = NpzFile.open(upload.file());
        NpzFile test = upload.test().isPresent() ? NpzFile.open(upload.test().get()) : null) {
      List<LabelledArrays> splits = new ArrayList<>(LabelledArrays.in(training, label));
      List<NpyArray> all = new ArrayList<>(training.arrays());
      // A file with nothing but test data is trained on like any other.
      splits.set(0, splits.get(0).as(Split.TRAINING));
      if (test != null) {
        List<LabelledArrays> tested = LabelledArrays.in(test, label);
        splits.add(tested.getLast().as(Split.TEST));
        all.addAll(test.arrays());
      }
      return FileStaging.read(
          upload, files -> new ArrayStaging(files, upload.options(), splits).read(all));
    }
  }

  private static void checkOptions(Upload upload) {
    UploadOptions options = upload.options();
    IdxDatasetReader.checkOptions(options, "NumPy arrays");
    if (options.series().wantsForecast()) {
      throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_NEEDS_ONE_TABLE);
    }
    if (options.predict() == LabelKind.TAGS) {
      throw DatasetErrors.invalidOption(
          "predict", ReasonCode.TAGS_NEED_TABLE, upload.file().name());
    }
  }

  /** Stages the pictures of arrays with their labels, and says how they were read. */
  private static final class ArrayStaging {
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
}
