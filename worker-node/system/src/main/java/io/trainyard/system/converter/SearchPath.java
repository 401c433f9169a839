package io.trainyard.system.converter;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The folders of a computer's programs. PATH is not enough: the Finder leaves Homebrew out of it,
 * and winget adds to it only for processes that start later.
 */
public final class SearchPath {
  private static final String OF_MAC = ":/usr/bin:/opt/homebrew/bin:/usr/local/bin";
  private static final String WINGET_FFMPEG = "Gyan.FFmpeg_Microsoft.Winget.Source_8wekyb3d8bbwe";

  private SearchPath() {}

  /** Returns the folders in the form of PATH. */
  public static String of(Map<String, String> environment) {
    return of(System.getProperty("os.name"), environment);
  }

  static String of(String system, Map<String, String> environment) {
    String path = environment.getOrDefault("PATH", environment.getOrDefault("Path", ""));
    if (system.startsWith("Windows")) {
      String local = environment.getOrDefault("LOCALAPPDATA", "");
      return path
          + File.pathSeparator
          + new File(local, "Microsoft/WinGet/Packages/" + WINGET_FFMPEG);
    }
    return system.startsWith("Mac") ? path + OF_MAC : path;
  }

  static List<File> folders(String searchPath) {
    return Stream.of(searchPath.split(File.pathSeparator))
        .map(File::new)
        .filter(File::isAbsolute)
        .flatMap(SearchPath::withPrograms)
        .toList();
  }

  /** The folder in winget's package is named after the version. */
  private static Stream<File> withPrograms(File folder) {
    File[] versions = folder.getName().equals(WINGET_FFMPEG) ? folder.listFiles() : null;
    return versions == null
        ? Stream.of(folder)
        : Stream.of(versions).map(version -> new File(version, "bin"));
  }
}
