package io.trainyard.data.array;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/** An untrusted .npz file: a zip archive of NumPy arrays, compressed or not. Not thread-safe. */
public final class NpzFile implements Closeable {
  private static final String ENDING = "npy";
  private static final int MAX_ARRAYS = 100;
  private static final int MAX_NAMED = 8;

  /** Sparse pictures of 64-bit floats shrink a hundredfold, and a zip bomb a thousandfold. */
  private static final int MAX_BYTES_PER_BYTE = 200;

  private static final long FREE_BYTES = 256L << 20;

  private final UntrustedZipFile zip;
  private final List<NpyArray> arrays = new ArrayList<>();
  private long room;

  private NpzFile(UntrustedZipFile zip, long fileBytes) {
    this.zip = zip;
    this.room = FREE_BYTES + MAX_BYTES_PER_BYTE * fileBytes;
  }

  /** Returns whether the name ends in .npz, or the file is a zip archive of only arrays. */
  public static boolean matches(DatasetFile file) throws IOException {
    if (file.name().toLowerCase(Locale.ROOT).endsWith(".npz")) {
      return true;
    } else if (!UntrustedZipFile.startsLikeOne(file)) {
      return false;
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      long arrays = zip.count(path -> path.ending().equals(ENDING));
      return arrays > 0 && arrays == zip.count(path -> true);
    }
  }

  /** Reads only the headers of the arrays. Throws INVALID_DATASET if one of them is invalid. */
  static NpzFile open(DatasetFile file) throws IOException {
    long bytes = Files.size(file.path());
    NpzFile npz = new NpzFile(UntrustedZipFile.open(file), bytes);
    return CloseOnFailure.get(
        npz,
        () -> {
          npz.zip.forEach(npz::add);
          return npz;
        });
  }

  private void add(ArchivePath path, ZipEntry entry) throws IOException {
    if (path.ending().equals(ENDING)) {
      checkLimits(entry);
      String name = Words.printable(path.file().replaceFirst("\\.[^.]*$", ""));
      try (InputStream in = zip.open(entry)) {
        NpyHeader header = NpyHeader.read(path + " in " + name(), in, entry.getSize());
        arrays.add(new NpyArray(name, header, zip, entry));
      } catch (ZipException | EOFException e) {
        throw DatasetErrors.damagedFile(name(), e);
      }
    }
  }

  private void checkLimits(ZipEntry entry) {
    if (arrays.size() == MAX_ARRAYS) {
      throw refusal("has more than " + MAX_ARRAYS + " arrays.");
    }
    if (entry.getSize() < 0 || entry.getSize() > room) {
      throw DatasetErrors.invalidFile(
          "%s unpacks to far more data than pictures do: over %d times its size. If it is right, save it without compression."
              .formatted(name(), MAX_BYTES_PER_BYTE));
    }
    room -= entry.getSize();
  }

  String name() {
    return zip.file().name();
  }

  List<NpyArray> arrays() {
    return arrays;
  }

  /** The fault continues a sentence that begins with the name of the file. */
  TrainyardException refusal(String fault) {
    return DatasetErrors.invalidFile(
        name()
            + " "
            + fault
            + " Save the pictures in one array and their labels in another, as in"
            + " numpy.savez(\"data.npz\", x_train=..., y_train=..., x_test=..., y_test=...).");
  }

  TrainyardException withoutPictures(List<NpyArray> found) {
    refuseObjects(found);
    return DatasetErrors.invalidFile(
        "%s has no pictures%s. %s Reshape rows of pixels, and save a table as CSV."
            .formatted(name(), found.isEmpty() ? "" : ", but " + list(found), PictureLayout.RULE));
  }

  /** Throws INVALID_DATASET if one of the arrays holds Python objects. */
  void refuseObjects(List<NpyArray> suspects) {
    for (NpyArray array : suspects) {
      if (array.type().kind() == NpyType.Kind.OBJECT) {
        throw array
            .refusal(
                "has Python objects, which NumPy stores as a pickle. Trainyard loads none, because a"
                    + " pickle can run any program. Save labels with astype(str), and pictures of"
                    + " different sizes as files in a folder for each class.")
            .withReason(ReasonCode.PICKLE, name() + ": " + array.name());
      }
    }
  }

  static String list(List<NpyArray> arrays) {
    return Words.some(arrays.stream().map(NpyArray::withShape).toList(), MAX_NAMED);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
