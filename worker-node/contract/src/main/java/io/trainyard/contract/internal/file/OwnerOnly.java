package io.trainyard.contract.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;

/** Closes files and folders to other users, by their mode or their access control list. */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Does nothing on a disk without permissions, such as one with FAT. */
  public static void restrict(Path path) throws IOException {
    boolean folder = Files.isDirectory(path);
    if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(
          path, PosixFilePermissions.fromString(folder ? "rwx------" : "rw-------"));
    } else if (Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class)) {
      Files.getFileAttributeView(path, AclFileAttributeView.class)
          .setAcl(List.of(entry(user(path), folder)));
    }
  }

  /** Windows opens a file by its path even in a closed folder, so the content must inherit. */
  static AclEntry entry(UserPrincipal user, boolean folder) {
    AclEntry.Builder entry =
        AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPrincipal(user)
            .setPermissions(AclEntryPermission.values());
    if (folder) {
      entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }
    return entry.build();
  }

  /** The owner may be another account, or a group if the file was made "as administrator". */
  private static UserPrincipal user(Path path) throws IOException {
    UserPrincipal owner = Files.getOwner(path);
    String self = System.getenv("USERDOMAIN") + "\\" + System.getenv("USERNAME");
    if (owner.getName().equalsIgnoreCase(self)) {
      return owner;
    }
    try {
      return path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(self);
    } catch (UserPrincipalNotFoundException e) {
      return owner;
    }
  }
}
