package io.trainyard.system.sound;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/** Which files of a folder count as clips. Their format is then told by their content. */
public final class SoundNames {
  private static final Pattern ENDING =
      Pattern.compile(
          "(?i)\\.(wave?|flac|mp3|og[ga]|opus|m4a|mp4|qta|aac|aif[fc]?|caf|amr|3gpp?|au|wma|web[am])$");

  private SoundNames() {}

  /** Returns whether a clip can have this name. */
  public static boolean matches(String name) {
    return ENDING.matcher(name).find();
  }

  public interface Content {
    InputStream open() throws IOException;
  }

  /** Most .mp4 files are videos, so their content decides. Blocking. */
  public static boolean isClip(String name, Content content) throws IOException {
    if (!name.toLowerCase(Locale.ROOT).endsWith(".mp4")) {
      return matches(name);
    }
    try (InputStream in = new BufferedInputStream(content.open())) {
      return Mp4Tracks.areOnlySound(in);
    } catch (ZipException e) {
      return false; // Like any other damaged .mp4 file, it is left out.
    }
  }

  /** A file that cannot be read counts as a clip, so that its later use reports why. */
  public static boolean isClip(Path file) {
    try {
      return isClip(file.toString(), () -> Files.newInputStream(file));
    } catch (IOException e) {
      return true;
    }
  }
}
