package io.trainyard.system.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.Set;

/** Closes files and folders to other users, by their mode or their access control list. */
public final class OwnerOnly {
  private OwnerOnly() {}

  interface Restriction {
    void apply(Path path) throws IOException;
  }

  /**
   * Creates a file on any disk. Returns false if it stays open to other users: a NAS or a disk with
   * FAT may refuse or ignore permissions.
   */
  public static boolean create(Path file) throws IOException {
    if (isPosix(file)) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(mode(false)));
    } else {
      Files.createFile(file);
    }
    return closes(file, OwnerOnly::restrict);
  }

  static boolean closes(Path file, Restriction restriction) throws IOException {
    try {
      restriction.apply(file);
    } catch (FileSystemException e) {
      return false;
    }
    return isPosix(file)
        ? mode(true).containsAll(Files.getPosixFilePermissions(file))
        : hasAcl(file);
  }

  /**
   * Changes no mode that is right already, since a NAS may refuse every change. Does nothing on a
   * disk of Windows without permissions.
   */
  public static void restrict(Path path) throws IOException {
    boolean folder = Files.isDirectory(path);
    if (isPosix(path)) {
      Set<PosixFilePermission> now = Files.getPosixFilePermissions(path);
      if (!now.containsAll(mode(folder)) || !mode(true).containsAll(now)) {
        Files.setPosixFilePermissions(path, mode(folder));
      }
    } else if (hasAcl(path)) {
      Files.getFileAttributeView(path, AclFileAttributeView.class)
          .setAcl(List.of(entry(user(path), folder)));
    }
  }

  /** Returns true for every disk under Linux and macOS, whatever the disk itself can store. */
  static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static boolean hasAcl(Path path) throws IOException {
    return Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class);
  }

  private static Set<PosixFilePermission> mode(boolean folder) {
    return PosixFilePermissions.fromString(folder ? "rwx------" : "rw-------");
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
