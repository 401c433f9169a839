package io.trainyard.data.array;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.item.Split;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.file.Pickles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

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
        splits.add(tested.get(tested.size() - 1).as(Split.TEST));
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
}
