package io.trainyard.data.picture;

import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;

/** Reads archives of pictures. */
public final class PictureArchiveReader implements DataReader {
  @Override
  public boolean recognises(Upload upload) {
    return upload.sentAs() == Upload.SentAs.ARCHIVE;
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    return PictureDatasetReader.read(
        upload.file(),
        upload.test(),
        PictureOptions.of(upload.options()),
        upload.folder(),
        upload.limits(),
        upload.holdOut());
  }
}
