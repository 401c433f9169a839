package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder with the unpacked native libraries. Unpacking takes two seconds of processor time and
 * 470 MB. The library itself checks the folder and unpacks missing files.
 *
 * @param installation its folder is preferred
 * @param userFolder the user's folder, if the installation has none that fits
 */
public record NativeLibrariesFolder(Installation installation, Path userFolder) {

  /** Skips a folder that is not writable, because the library would ignore it without a message. */
  public Path folder() {
    return installation
        .natives()
        .filter(folder -> Files.isWritable(folder) && fits(folder))
        .orElse(userFolder);
  }

  /** Returns whether an installation has an unpacked library that fits its jars. */
  public static boolean isPackagedIn(Installation installation) {
    return installation
        .natives()
        .filter(new NativeLibrariesFolder(installation, Path.of(""))::fits)
        .isPresent();
  }

  /**
   * Moves the library that a rehearsal start unpacked on the same disk, if the installation has
   * none that fits.
   */
  public static void moveIntoInstallation(Installation installation, Path unpacked)
      throws IOException {
    Path folder = installation.natives().orElseThrow();
    if (Files.isDirectory(unpacked) && !isPackagedIn(installation)) {
      PatientFiles.deleteTree(folder);
      PatientFiles.move(unpacked, folder);
    }
  }

  /** The library makes one folder for each jar, named like it. The tokenizers have one, too. */
  private boolean fits(Path folder) {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    Path jars = installation.jars(Program.NODE);
    try (Stream<Path> parts = Files.list(folder)) {
      Optional<Path> foreign =
          parts
              .filter(part -> Files.isDirectory(part) && part.toString().endsWith(".jar"))
              .filter(part -> !Files.exists(jars.resolve(part.getFileName())))
              .findAny();
      return foreign.isEmpty();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The folder " + folder + " cannot be read: " + e.getMessage(), e);
    }
  }
}
