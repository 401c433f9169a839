package io.trainyard.system.converter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The commands that install converters and libraries with the package manager of a computer. */
public final class InstallCommand {
  /** FFmpeg converts both pictures and sounds, and needs no administrator. */
  private static final String ON_WINDOWS = "winget install Gyan.FFmpeg";

  private InstallCommand() {}

  /** Returns the command that installs a converter for HEIC and AVIF with their codecs. */
  public static String ofThisComputer() {
    return of(System.getProperty("os.name"), osRelease());
  }

  /** Returns the command that installs FFmpeg, which converts sounds. */
  public static String ofFfmpeg() {
    return ofFfmpeg(System.getProperty("os.name"), osRelease());
  }

  /** Returns the command that installs what the control center needs on Linux. */
  public static String ofWindowLibraries() {
    return choose(
        osRelease(),
        "libgtk-3-0 libxtst6 libgl1 libxxf86vm1",
        "gtk3 libXtst mesa-libGL libXxf86vm",
        "gtk3 libxtst libglvnd libxxf86vm",
        "gtk+3");
  }

  static String ofFfmpeg(String system, String osRelease) {
    return system.startsWith("Windows")
        ? ON_WINDOWS
        : choose(osRelease, "ffmpeg", "ffmpeg-free", "ffmpeg", "ffmpeg");
  }

  static String of(String system, String osRelease) {
    // Later releases have the codecs in packages of their own.
    boolean builtIn = names(osRelease, "bullseye|bookworm|focal|jammy");
    String apt = "libheif-examples" + (builtIn ? "" : " libheif-plugin-libde265");
    return system.startsWith("Windows")
        ? ON_WINDOWS
        : choose(osRelease, apt, "libheif-tools libheif-freeworld", "libheif", "libheif");
  }

  private static String choose(
      String osRelease, String apt, String dnf, String pacman, String brew) {
    if (names(osRelease, "debian|ubuntu")) {
      return "sudo apt install " + apt;
    } else if (names(osRelease, "fedora|rhel")) {
      return "sudo dnf install " + dnf;
    }
    return names(osRelease, "arch") ? "sudo pacman -S " + pacman : "brew install " + brew;
  }

  private static String osRelease() {
    Path release = Path.of("/etc/os-release");
    try {
      return Files.isReadable(release) ? Files.readString(release) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean names(String osRelease, String words) {
    return Pattern.compile("(?m)^(ID|ID_LIKE|\\w+_CODENAME)=.*\\b(" + words + ")\\b")
        .matcher(osRelease)
        .find();
  }
}
