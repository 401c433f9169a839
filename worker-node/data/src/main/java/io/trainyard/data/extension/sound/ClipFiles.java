package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.system.sound.SoundNames;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Tells the clips of an archive from its other files, such as videos. Blocking. */
final class ClipFiles {
  private ClipFiles() {}

  static Predicate<ArchivePath> in(UntrustedZipFile zip) throws IOException {
    Set<ArchivePath> videos = new HashSet<>();
    zip.forEach((path, entry) -> {
      if (SoundNames.matches(path.file())
          && !SoundNames.isClip(path.file(), () -> zip.open(entry))) {
        videos.add(path);
      }
    });
    return path -> SoundNames.matches(path.file()) && !videos.contains(path);
  }

  static FileKind kindIn(DatasetFile archive) throws IOException {
    try (UntrustedZipFile zip = UntrustedZipFile.open(archive)) {
      return new FileKind(
          in(zip),
          "clip",
          "clips",
          "WAV, MP3 or other",
          "wav",
          ImportNote.CLASSES_FROM_CLIP_NAMES,
          ImportNote.DEEPER_CLIPS,
          ReasonCode.NO_CLIPS,
          ReasonCode.CLIPS_WITHOUT_CLASSES,
          true);
    }
  }
}
