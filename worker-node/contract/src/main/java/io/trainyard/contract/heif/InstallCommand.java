package io.trainyard.contract.heif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The command that installs a converter with the codecs of HEIC and AVIF. */
public final class InstallCommand {
  private InstallCommand() {}

  public static String ofThisComputer() throws IOException {
    Path release = Path.of("/etc/os-release");
    return of(
        System.getProperty("os.name"), Files.isReadable(release) ? Files.readString(release) : "");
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
