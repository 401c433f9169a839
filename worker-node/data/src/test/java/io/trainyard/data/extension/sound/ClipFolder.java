package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.extension.sound.file.Tones;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files of an archive. Each clip has a tone of its own. */
final class ClipFolder {
  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private final Path folder;

  ClipFolder(Path folder) {
    this.folder = folder;
  }

  ClipFolder clips(int count, double seconds, IntFunction<String> path) {
    for (int i = 0; i < count; i++) {
      clip(path.apply(i), Tones.of(200 + 7 * files.size(), seconds));
    }
    return this;
  }

  ClipFolder clip(String path, float[] samples) {
    return file(path, PlainWav.of(samples));
  }

  ClipFolder file(String path, byte[] content) {
    files.put(path, content);
    return this;
  }

  DatasetFile zip() throws IOException {
    Path zip = folder.resolve("clips.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return DatasetFile.of(zip, "clips.zip");
  }

  ParsedDataset read() throws IOException {
    return read(UploadOptions.NONE, 1 << 28);
  }

  ParsedDataset read(UploadOptions options, long maxBytes) throws IOException {
    StagingLimits limits = new StagingLimits(maxBytes, () -> {});
    return DataKinds.read(
        new Upload(Upload.SentAs.ARCHIVE, zip(), Optional.empty(), options, folder, limits));
  }
}
