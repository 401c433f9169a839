package io.trainyard.desktop.page.change;

import io.trainyard.desktop.home.DesktopSettingsStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Keeps tried pictures, drawings and clips as files until a version has them. Its calls block. */
public record TriedItemFiles(DesktopSettingsStore preferences) {
  private static final int NAME_LENGTH = 8;

  /** The same content gets the same file, so that a second label replaces the first. */
  public Path write(byte[] content) throws IOException {
    String type = URLConnection.guessContentTypeFromStream(new ByteArrayInputStream(content));
    String ending = type == null ? "" : "." + type.replaceFirst(".*[/-]", "");
    String hash = UUID.nameUUIDFromBytes(content).toString().substring(0, NAME_LENGTH);
    return Files.write(
        Files.createDirectories(folder()).resolve("tried-" + hash + ending), content);
  }

  /** Leaves the user's own files alone. */
  void delete(List<Path> files) throws IOException {
    for (Path file : files) {
      if (file.startsWith(folder())) {
        Files.deleteIfExists(file);
      }
    }
  }

  private Path folder() {
    return preferences.file().toAbsolutePath().resolveSibling("tried-items");
  }
}
