package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.preferences.DesktopSettingsStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps tried pictures, drawings and clips as files until a version has them. Its calls block. */
public record TriedItemFiles(DesktopSettingsStore preferences) {
  private static final Logger LOG = LoggerFactory.getLogger(TriedItemFiles.class);
  private static final int NAME_LENGTH = 8;

  /** The same content gets the same file, so that a second label replaces the first. */
  public Path write(byte[] content) throws IOException {
    String type = URLConnection.guessContentTypeFromStream(new ByteArrayInputStream(content));
    String ending = type == null ? "" : "." + type.replaceFirst(".*[/-]", "");
    String hash = UUID.nameUUIDFromBytes(content).toString().substring(0, NAME_LENGTH);
    return Files.write(
        Files.createDirectories(folder()).resolve("tried-" + hash + ending), content);
  }

  /** Deletes those of the files that {@link #write} has made, and leaves the user's own alone. */
  void delete(List<Path> files) {
    for (Path file : files) {
      if (file.startsWith(folder()) && !file.toFile().delete()) {
        LOG.atDebug().addKeyValue("file", file).log("A tried item could not be deleted");
      }
    }
  }

  private Path folder() {
    return preferences.file().toAbsolutePath().resolveSibling("tried-items");
  }
}
