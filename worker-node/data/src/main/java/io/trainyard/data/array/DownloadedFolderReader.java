package io.trainyard.data.array;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.file.ForeignFormat;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.file.IdxFileSet;
import io.trainyard.system.file.Pickles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the folders that libraries such as torchvision download: IDX files in any inner folder.
 * Names the pickles of those that have nothing else. Blocking.
 */
public final class DownloadedFolderReader implements DataReader {
  private record IdxEntry(ArchivePath path, ZipEntry entry) {}

  @Override
  public boolean recognises(Upload upload) throws IOException {
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      return DownloadedFiles.in(zip)
          .filter(files -> files.idx().isPresent() || files.refusal().isPresent())
          .isPresent();
    }
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      DownloadedFiles files = DownloadedFiles.in(zip).orElseThrow();
      IdxFileSet<IdxEntry> set = files.idx().orElseThrow(() -> files.refusal().orElseThrow());
      IdxDatasetReader.checkOptions(upload.options(), "IDX files");
      if (upload.test().isPresent()) {
        throw DatasetErrors.invalidFile(
            "Put the IDX files of the test set beside the others, with test or t10k in their names.");
      }
      return IdxDatasetReader.read(
          unpack(zip, set, upload.folder()), upload.folder(), upload.limits(), upload.holdOut());
    }
  }

  /** The copies are deleted with the folder of the upload. */
  private static IdxFilePaths unpack(UntrustedZipFile zip, IdxFileSet<IdxEntry> set, Path folder)
      throws IOException {
    Unpacker unpacker = new Unpacker(zip.file().name());
    IOFunction<IdxEntry, Path> copy =
        file -> {
          Path unpacked = Files.createTempFile(folder, "idx-", ".staged");
          unpacker.unpack(zip, file.entry(), unpacked);
          return unpacked;
        };
    var test = set.test().orElse(null);
    return new IdxFilePaths(
        copy.apply(set.training().images()),
        copy.apply(set.training().labels()),
        test == null ? null : copy.apply(test.images()),
        test == null ? null : copy.apply(test.labels()),
        set.training().images().path().file());
  }

  /** The IDX files, pickles and .npz files of a folder that has no picture files. */
  private static final class DownloadedFiles {
    private static final int START_BYTES = 64;

    private final UntrustedZipFile zip;
    private final Map<List<String>, List<IdxEntry>> idxByFolder = new LinkedHashMap<>();
    private @Nullable TrainyardException refusal;
    private boolean pictures;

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
      if (path.isPicture()
          && !PictureDecoder.isUnknown(start)
          && ForeignFormat.of(start).isEmpty()) {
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
              .flatMap(files ->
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
}
