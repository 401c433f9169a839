package io.trainyard.data.picture.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.LabelledArchive;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.function.IOConsumer;

/** The pictures of an untrusted zip archive, with their splits and classes. Not thread-safe. */
public final class PictureArchive implements PendingPictures, AutoCloseable {
  private final LabelledArchive archive;
  private final long archiveBytes;
  private final UnpackedSizeLimit sizeLimit;

  /** Closing this closes the archive. */
  public PictureArchive(LabelledArchive archive, long archiveBytes) {
    this.archive = archive;
    this.archiveBytes = archiveBytes;
    this.sizeLimit = newSizeLimit();
  }

  /**
   * A picture that was not unpacked yet. Different threads may unpack different pictures.
   *
   * @param limit also rejects the archive if all its pictures together have far too many pixels
   * @param counted whether it was unpacked before
   */
  public record Picture(
      ArchivePath path,
      SplitAndClass place,
      UntrustedZipFile zip,
      ZipEntry entry,
      UnpackedSizeLimit limit,
      AtomicBoolean counted)
      implements PendingPicture {
    @Override
    public long bytes() {
      return entry.getSize();
    }

    @Override
    public byte[] unpack() throws IOException, UnreadablePictureException {
      try (InputStream in = zip.open(entry)) {
        byte[] file = limit.unpack(in, bytes(), counted.get());
        counted.set(true);
        return file;
      } catch (ZipException | EOFException e) {
        throw new UnreadablePictureException("cannot be unpacked: the archive is damaged there", e);
      }
    }
  }

  /** As {@link LabelledArchive#forEach}. */
  public List<String> forEach(IOConsumer<Picture> visitor) throws IOException {
    return archive.forEach(within(sizeLimit, visitor));
  }

  @Override
  public int pictures() throws IOException {
    return archive.files();
  }

  @Override
  public void forSome(int count, IOConsumer<PendingPicture> visitor) throws IOException {
    archive.forSome(count, within(newSizeLimit(), visitor::accept));
  }

  private LabelledArchive.Visitor within(UnpackedSizeLimit limit, IOConsumer<Picture> visitor) {
    return (path, place, entry) ->
        visitor.accept(new Picture(path, place, archive.zip(), entry, limit, new AtomicBoolean()));
  }

  private UnpackedSizeLimit newSizeLimit() {
    return new UnpackedSizeLimit(archive.zip().file(), archiveBytes);
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
