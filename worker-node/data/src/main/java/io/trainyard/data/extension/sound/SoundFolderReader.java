package io.trainyard.data.extension.sound;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.sound.SoundNames;
import java.io.IOException;
import java.util.function.Predicate;
import org.apache.commons.io.function.IOFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads archives of clips. One that makes a dataset without its sounds is read without them, as the
 * versions that knew no sounds did.
 *
 * @param others the readers of all other kinds
 */
public record SoundFolderReader(IOFunction<Upload, ParsedDataset> others) implements DataReader {
  private static final int TEXTS_PER_CLIP = 4;
  private static final Logger LOG = LoggerFactory.getLogger(SoundFolderReader.class);

  @Override
  public boolean recognises(Upload upload) throws IOException {
    if (upload.sentAs() != Upload.SentAs.ARCHIVE
        || upload.options().series().wantsSeries()
        || upload.options().series().wantsForecast()) {
      return false;
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      // The names come first, so that the videos among photos are seldom unpacked.
      return prevail(zip, path -> SoundNames.matches(path.file()))
          && prevail(zip, ClipFiles.in(zip));
    }
  }

  private static boolean prevail(UntrustedZipFile zip, Predicate<ArchivePath> clips)
      throws IOException {
    long[] surplus = {0};
    zip.forEach((path, entry) -> surplus[0] += weight(path, clips));
    return surplus[0] > 0;
  }

  /**
   * Returns how much a file suggests sounds. A text counts little against them, because each clip
   * may have a transcript; but texts with a stray clip must get the messages about texts.
   */
  private static int weight(ArchivePath path, Predicate<ArchivePath> clips) {
    if (clips.test(path)) {
      return TEXTS_PER_CLIP;
    } else if (path.ending().equals("txt")) {
      return -1;
    }
    return path.isPicture() || path.isTable() ? -TEXTS_PER_CLIP : 0;
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    try {
      return others.apply(upload);
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.INVALID_DATASET) {
        throw e;
      }
      LOG.debug("Without its sounds, the archive is no dataset: {}", e.problem().detail());
    }
    return FileStaging.read(
        upload,
        files -> {
          try (DecodedClips clips = new DecodedClips(upload, files)) {
            clips.read();
            return new ClipStaging(files, clips, upload.options()).toDataset();
          }
        });
  }
}
