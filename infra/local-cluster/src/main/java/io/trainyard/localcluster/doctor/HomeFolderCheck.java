package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that programs can run from the Trainyard folder, where Redis and the native libraries are
 * unpacked, and that other users cannot read the token in it.
 */
record HomeFolderCheck(TrainyardHome home) {
  static final String NAME = "Home";
  private static final Set<PosixFilePermission> OF_OTHERS =
      EnumSet.range(PosixFilePermission.GROUP_READ, PosixFilePermission.OTHERS_EXECUTE);

  static DoctorFinding unusable(String why) {
    return DoctorFinding.fails(
        NAME, why, Shell.HERE.set("TRAINYARD_HOME", "/a/folder/of/your/own"));
  }

  DoctorFinding examine() throws IOException {
    if (!isPosix()) {
      return DoctorFinding.ok(NAME, home.folder() + " is writable");
    }
    if (!runsPrograms()) {
      return unusable("Programs cannot run from " + home.folder() + "; is it mounted with noexec?");
    }
    List<Path> open =
        List.of(home.tokenFile(), home.authHeaderFile()).stream()
            .filter(HomeFolderCheck::isOpenToOthers)
            .toList();
    return open.isEmpty()
        ? DoctorFinding.ok(NAME, home.folder() + " is writable, and only you can read the token")
        : DoctorFinding.warning(
            NAME,
            "Other users of this computer can read your access token",
            "chmod 600 " + String.join(" ", open.stream().map(Shell.POSIX::quoted).toList()));
  }

  private boolean isPosix() {
    return home.folder().getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private boolean runsPrograms() throws IOException {
    Path script = Files.createTempFile(home.folder(), "doctor", ".sh");
    try {
      Files.writeString(script, "#!/bin/sh\nexit 0\n");
      Files.setPosixFilePermissions(script, EnumSet.allOf(PosixFilePermission.class));
      return TrialProcess.of(List.of(script.toString())).run().succeeded();
    } finally {
      Files.delete(script);
    }
  }

  private static boolean isOpenToOthers(Path file) {
    try {
      return Files.getPosixFilePermissions(file).stream().anyMatch(OF_OTHERS::contains);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
