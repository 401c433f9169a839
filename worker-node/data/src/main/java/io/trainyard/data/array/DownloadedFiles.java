package io.trainyard.data.array;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.picture.file.ForeignFormat;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.system.file.IdxFileSet;
import io.trainyard.system.file.Pickles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** The IDX files, pickles and .npz files of a folder that has no picture files. */
final class DownloadedFiles {
  private static final int START_BYTES = 64;

  private final UntrustedZipFile zip;
  private final Map<List<String>, List<IdxEntry>> idxByFolder = new LinkedHashMap<>();
  private @Nullable TrainyardException refusal;
  private boolean pictures;

  record IdxEntry(ArchivePath path, ZipEntry entry) {}

  private DownloadedFiles(UntrustedZipFile zip) {
    this.zip = zip;
  }

  /** Returns empty if there is a picture, because any files may lie beside pictures. */
  static Optional<DownloadedFiles> in(UntrustedZipFile zip) throws IOException {
    DownloadedFiles files = new DownloadedFiles(zip);
    files.pictures = zip.count(path -> path.hasEnding() && path.isPicture()) > 0;
    zip.forEach(files::add);
    return files.pictures ? Optional.empty() : Optional.of(files);
  }

  private void add(ArchivePath path, ZipEntry entry) throws IOException {
    if (pictures) {
      return;
    }
    byte[] start = start(entry);
    if (path.isPicture() && !PictureDecoder.isUnknown(start) && ForeignFormat.of(start).isEmpty()) {
      pictures = true;
    } else if (Pickles.matches(path.file(), start)) {
      refuse(DatasetErrors.invalidFile(ReasonCode.PICKLE, zip.file().name() + ": " + path));
    } else if (path.ending().equals("npz")) {
      refuse(
          DatasetErrors.invalidFile(
              "%s contains the NumPy file %s: add that file itself."
                  .formatted(zip.file().name(), path)));
    } else if (IdxFileSet.isIdxName(path.file())) {
      idxByFolder
          .computeIfAbsent(path.folders(), folder -> new ArrayList<>())
          .add(new IdxEntry(path, entry));
    }
  }

  private void refuse(TrainyardException reason) {
    refusal = refusal == null ? reason : refusal;
  }

  private byte[] start(ZipEntry entry) throws IOException {
    try (InputStream in = zip.open(entry)) {
      return in.readNBytes(START_BYTES);
    } catch (ZipException | EOFException e) {
      // Like any other damaged file, it is named by the reader that needs it.
      return new byte[0];
    }
  }

  Optional<TrainyardException> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** The IDX files of the outermost folder that has images and labels. */
  Optional<IdxFileSet<IdxEntry>> idx() {
    List<IdxFileSet<IdxEntry>> all =
        idxByFolder.values().stream()
            .flatMap(
                files ->
                    IdxFileSet.of(files, file -> file.path().file(), ErrorCode.INVALID_DATASET)
                        .stream())
            .toList();
    int depth = all.stream().mapToInt(set -> foldersOf(set).size()).min().orElse(0);
    List<IdxFileSet<IdxEntry>> sets =
        all.stream().filter(set -> foldersOf(set).size() == depth).toList();
    if (sets.size() > 1) {
      throw DatasetErrors.invalidFile(
          "%s has several datasets of IDX files, such as %s and %s: add one of these folders."
              .formatted(zip.file().name(), folderOf(sets.get(0)), folderOf(sets.get(1))));
    }
    return sets.stream().findFirst();
  }

  private static String folderOf(IdxFileSet<IdxEntry> set) {
    return Words.printable(String.join("/", foldersOf(set)));
  }

  private static List<String> foldersOf(IdxFileSet<IdxEntry> set) {
    return set.training().images().path().folders();
  }
}
