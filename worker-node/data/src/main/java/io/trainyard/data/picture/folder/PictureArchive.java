package io.trainyard.data.picture.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.FilePlaces;
import io.trainyard.data.folder.LabelChoice;
import io.trainyard.data.folder.PlaceDetection;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.staging.DatasetFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/** The pictures of an untrusted zip archive, with their splits and classes. Not thread-safe. */
public final class PictureArchive implements AutoCloseable {
  private final UntrustedZipFile zip;
  private final FilePlaces places;
  private final UnpackedSizeLimit sizeLimit;

  private PictureArchive(UntrustedZipFile zip, FilePlaces places) throws IOException {
    this.zip = zip;
    this.places = places;
    this.sizeLimit = newSizeLimit();
  }

  /** Receives pictures one after the other. */
  public interface Visitor {
    void visit(Picture picture) throws IOException;
  }

  /** A picture that was not unpacked yet. Different threads may unpack different pictures. */
  public final class Picture {
    private final ArchivePath path;
    private final SplitAndClass place;
    private final ZipEntry entry;
    private final UnpackedSizeLimit limit;
    private boolean counted;

    private Picture(
        ArchivePath path, SplitAndClass place, ZipEntry entry, UnpackedSizeLimit limit) {
      this.path = path;
      this.place = place;
      this.entry = entry;
      this.limit = limit;
    }

    public ArchivePath path() {
      return path;
    }

    public SplitAndClass place() {
      return place;
    }

    /** Rejects the archive if all its pictures together have far too many pixels. */
    public HeaderCheck pixelLimit() {
      return limit;
    }

    /** The size of the file, as the archive declares it. */
    public long bytes() {
      return entry.getSize();
    }

    /** Returns the file; throws an exception if it is damaged or too large. */
    public byte[] unpack() throws IOException, UnreadablePictureException {
      try (InputStream in = zip.open(entry)) {
        byte[] file = limit.unpack(in, bytes(), counted);
        counted = true;
        return file;
      } catch (ZipException | EOFException e) {
        throw new UnreadablePictureException("cannot be unpacked: the archive is damaged there", e);
      }
    }
  }

  /**
   * Opens an archive and finds out where its pictures belong.
   *
   * @param folder for tables that are unpacked meanwhile
   * @param knownClasses the classes of the training pictures, if these are the test pictures
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if it is no zip archive,
   *     or if nothing tells the classes
   */
  public static PictureArchive open(
      DatasetFile file, Path folder, Collection<String> knownClasses, LabelChoice label)
      throws IOException {
    UntrustedZipFile zip = UntrustedZipFile.open(file);
    try {
      return new PictureArchive(
          zip,
          PlaceDetection.find(
              zip, folder, new FolderLayout(knownClasses, label.classLevel()), label));
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  /**
   * Visits all pictures that have a class.
   *
   * @return sentences about where the classes come from and what was left out
   */
  public List<String> forEach(Visitor visitor) throws IOException {
    LeftOutFiles others =
        new LeftOutFiles("file that is no picture was", "files that are no pictures were");
    LeftOutFiles withoutClass =
        new LeftOutFiles("picture without a class was", "pictures without a class were");
    zip.forEach(
        (path, entry) -> {
          SplitAndClass place = places.find(path);
          if (!path.isPicture()) {
            if (!places.isUsed(path)) {
              others.add(path);
            }
          } else if (place.className().isEmpty()) {
            withoutClass.add(path);
          } else {
            visitor.visit(new Picture(path, place, entry, sizeLimit));
          }
        });
    List<String> notes = new ArrayList<>();
    zip.note().ifPresent(notes::add);
    places.note().ifPresent(notes::add);
    Stream.of(withoutClass, others)
        .filter(files -> files.count() > 0)
        .map(LeftOutFiles::words)
        .forEach(notes::add);
    return notes;
  }

  /** What the label is called if it is a number, which then stands in place of each class. */
  public Optional<String> numberName() {
    return places.numberName();
  }

  /** The number of files that have the name of a picture. */
  public int pictures() throws IOException {
    int[] pictures = {0};
    zip.forEach((path, entry) -> pictures[0] += path.isPicture() ? 1 : 0);
    return pictures[0];
  }

  /** Visits some pictures from all parts of the archive. */
  public void forSome(int count, Visitor visitor) throws IOException {
    long step = Math.max(1, pictures() / count);
    UnpackedSizeLimit ownLimit = newSizeLimit();
    long[] at = {0};
    zip.forEach(
        (path, entry) -> {
          if (path.isPicture() && at[0]++ % step == 0) {
            visitor.visit(new Picture(path, places.find(path), entry, ownLimit));
          }
        });
  }

  private UnpackedSizeLimit newSizeLimit() throws IOException {
    return new UnpackedSizeLimit(zip.file(), Files.size(zip.file().path()));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
