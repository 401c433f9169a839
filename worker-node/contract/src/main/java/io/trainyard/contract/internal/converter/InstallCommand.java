package io.trainyard.contract.internal.converter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The commands that install a converter: for HEIC and AVIF with their codecs, or for sounds. */
public final class InstallCommand {
  private InstallCommand() {}

  public static String ofThisComputer() throws IOException {
    return of(System.getProperty("os.name"), osRelease());
  }

  /** The command for this computer that installs FFmpeg, which converts sounds. */
  public static String ofFfmpeg() throws IOException {
    return ofFfmpeg(System.getProperty("os.name"), osRelease());
  }

  static String ofFfmpeg(String system, String osRelease) {
    if (system.startsWith("Windows")) {
      return "winget install Gyan.FFmpeg";
    } else if (names(osRelease, "debian|ubuntu")) {
      return "sudo apt install ffmpeg";
    } else if (names(osRelease, "fedora|rhel")) {
      return "sudo dnf install ffmpeg-free";
    }
    return names(osRelease, "arch") ? "sudo pacman -S ffmpeg" : "brew install ffmpeg";
  }

  private static String osRelease() throws IOException {
    Path release = Path.of("/etc/os-release");
    return Files.isReadable(release) ? Files.readString(release) : "";
  }

  static String of(String system, String osRelease) {
    if (system.startsWith("Windows")) {
      return "winget install ImageMagick.ImageMagick";
    } else if (names(osRelease, "debian|ubuntu")) {
      // Later releases have the codecs in packages of their own.
      boolean builtIn = names(osRelease, "bullseye|bookworm|focal|jammy");
      return "sudo apt install libheif-examples" + (builtIn ? "" : " libheif-plugin-libde265");
    } else if (names(osRelease, "fedora|rhel")) {
      return "sudo dnf install libheif-tools libheif-freeworld";
    } else if (names(osRelease, "arch")) {
      return "sudo pacman -S libheif";
    }
    return "brew install libheif";
  }

  private static boolean names(String osRelease, String words) {
    return Pattern.compile("(?m)^(ID|ID_LIKE|\\w+_CODENAME)=.*\\b(" + words + ")\\b")
        .matcher(osRelease)
        .find();
  }
}
