package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.system.converter.HeifConverter;
import io.trainyard.system.converter.HeifConverter.Result;
import io.trainyard.system.converter.HeifFile;
import io.trainyard.system.converter.InstallCommand;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Turns HEIC and AVIF files, which Java cannot decode, into JPEG or PNG. Blocking. */
public final class HeifPictures {
  private HeifPictures() {}

  /** Returns other files as they are. */
  public static byte[] convert(byte[] file, HeifConverter converter)
      throws UnreadablePictureException {
    if (!HeifFile.matches(file)) {
      return file;
    }
    try {
      Result result = converter.convert(header(file));
      if (result instanceof Result.Converted converted) {
        return converted.file();
      }
      throw result instanceof Result.NoConverter
          ? new UnreadablePictureException(
              ImportNote.FAULT_NO_CONVERTER, InstallCommand.ofThisComputer())
          : new UnreadablePictureException(ImportNote.FAULT_UNDECODABLE);
    } catch (IOException e) {
      // A full disk is no fault of the picture.
      throw new UncheckedIOException(e);
    }
  }

  static HeifFile header(byte[] file) throws UnreadablePictureException {
    HeifFile header =
        HeifFile.read(file)
            .orElseThrow(() -> new UnreadablePictureException(ImportNote.FAULT_UNDECODABLE));
    PictureLimits.checkSize(header.columns(), header.rows(), HeifConverter.MAX_PIXELS);
    return header;
  }
}
