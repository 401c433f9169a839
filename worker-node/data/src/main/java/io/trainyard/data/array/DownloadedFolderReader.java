package io.trainyard.data.array;

import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.file.IdxFileSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.function.IOFunction;

/**
 * Reads the folders that libraries such as torchvision download: IDX files in any inner folder.
 * Names the pickles of those that have nothing else. Blocking.
 */
public final class DownloadedFolderReader implements DataReader {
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
      IdxFileSet<DownloadedFiles.IdxEntry> set =
          files.idx().orElseThrow(() -> files.refusal().orElseThrow());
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
  private static IdxFilePaths unpack(
      UntrustedZipFile zip, IdxFileSet<DownloadedFiles.IdxEntry> set, Path folder)
      throws IOException {
    Unpacker unpacker = new Unpacker(zip.file().name());
    IOFunction<DownloadedFiles.IdxEntry, Path> copy =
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
}
