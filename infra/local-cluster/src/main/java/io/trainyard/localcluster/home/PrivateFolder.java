package io.trainyard.localcluster.home;

import io.trainyard.system.file.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

public final class PrivateFolder {
  private PrivateFolder() {}

  /** Creates the folder if it is missing. */
  public static void create(Path folder) throws IOException {
    Files.createDirectories(folder);
    OwnerOnly.restrict(folder);
  }
}
