package io.trainyard.data.picture.file;

import com.drew.imaging.tiff.TiffProcessingException;
import com.drew.imaging.tiff.TiffReader;
import com.drew.lang.ByteArrayReader;
import com.drew.lang.RandomAccessReader;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.exif.ExifTiffHandler;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the library read one tag of the first directory. By default it reads them all, and tags that
 * share their values can make a small file take gigabytes.
 */
final class OrientationTag extends ExifTiffHandler {
  private static final int ID = ExifIFD0Directory.TAG_ORIENTATION;

  private OrientationTag(Metadata into, int start) {
    super(into, null, start);
  }

  static Optional<Integer> read(byte[] file, int start)
      throws IOException, TiffProcessingException {
    Metadata tags = new Metadata();
    new TiffReader().processTiff(new ByteArrayReader(file), new OrientationTag(tags, start), start);
    return Optional.ofNullable(tags.getFirstDirectoryOfType(ExifIFD0Directory.class))
        .map(directory -> directory.getInteger(ID));
  }

  /** True skips the tag. */
  @Override
  public boolean customProcessTag(
      int at, Set<Integer> visited, int start, RandomAccessReader file, int id, int bytes) {
    return id != ID || bytes > Integer.BYTES;
  }

  @Override
  public boolean tryEnterSubIfd(int id) {
    return false;
  }

  @Override
  public boolean hasFollowerIfd() {
    return false;
  }
}
