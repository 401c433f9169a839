package io.trainyard.system.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
  @Test
  void aNewFileIsClosedToOthers(@TempDir Path folder) throws IOException {
    assertThat(OwnerOnly.create(folder.resolve("backup"))).isTrue();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no modes")
  void saysIfADiskRefusesOrIgnoresPermissions(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("backup"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    OwnerOnly.Restriction refused =
        path -> {
          throw new FileSystemException(path.toString(), null, "Operation not permitted");
        };

    assertThat(OwnerOnly.closes(file, refused)).isFalse();
    assertThat(OwnerOnly.closes(file, ignored -> {})).isFalse();
    assertThat(OwnerOnly.closes(file, OwnerOnly::restrict)).isTrue();
  }

  @Test
  void theContentOfAFolderInheritsItsAccessList() {
    UserPrincipal user = () -> "Мария";

    assertThat(OwnerOnly.entry(user, true).flags())
        .containsExactlyInAnyOrder(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    assertThat(OwnerOnly.entry(user, false).flags()).isEmpty();
  }
}
