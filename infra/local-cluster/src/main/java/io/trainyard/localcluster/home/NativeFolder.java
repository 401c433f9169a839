package io.trainyard.localcluster.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.SystemRequirements;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A folder for DLLs. A JVM on Windows loads these only if their path is in the code page and has
 * less than 260 characters. The JVM of the package uses UTF-8 as its code page.
 */
public final class NativeFolder {
  /** Windows allows 260 characters in a path, and the libraries' names need the rest. */
  private static final int LONGEST = 120;

  private NativeFolder() {}

  /** Returns the wanted folder if DLLs load from it, or else a folder in the installation. */
  public static Path insteadOf(Path wanted) {
    if (!SystemRequirements.isWindows()
        || serves(wanted.toString(), Charset.forName(System.getProperty("sun.jnu.encoding")))) {
      return wanted;
    }
    UUID name = UUID.nameUUIDFromBytes(wanted.toString().getBytes(UTF_8));
    Path spare =
        Installation.ownLocation()
            .resolve("../../spare/" + name.toString().substring(0, 13))
            .normalize();
    try {
      PrivateFolder.create(spare);
      return spare;
    } catch (IOException e) {
      throw new LocalClusterException(
          "Java cannot load libraries from "
              + wanted
              + "; set TRAINYARD_HOME to a short path of Latin letters, such as C:\\trainyard.",
          e);
    }
  }

  static boolean serves(String folder, Charset codePage) {
    return folder.length() <= LONGEST && codePage.newEncoder().canEncode(folder);
  }
}
