package io.trainyard.data.table;

import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;

/** Reads archives with a folder of .txt files for each class. */
public final class TextArchiveReader implements DataReader {
  @Override
  public boolean recognises(Upload upload) throws IOException {
    return TextArchive.hasTexts(upload.file());
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    Upload.refuseTableSplits(upload.options());
    return TextFolderReader.read(
        upload.file(),
        upload.test(),
        upload.options(),
        upload.folder(),
        upload.limits(),
        upload.holdOut());
  }
}
