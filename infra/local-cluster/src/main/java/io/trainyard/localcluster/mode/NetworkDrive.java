package io.trainyard.localcluster.mode;

import io.trainyard.localcluster.windows.Kernel32;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Recognises drives on which processes cannot share the write-ahead log of SQLite. */
public final class NetworkDrive {

  /** The types of file systems on Linux and macOS; 9p and drvfs are Windows drives in WSL. */
  private static final Pattern TYPES =
      Pattern.compile(
          "nfs\\d?|cifs|smb\\w*|afpfs|afs|ncpfs|webdav|davfs|9p|drvfs|vboxsf|ceph|glusterfs|lustre"
              + "|gpfs|beegfs|(fuse\\.)?(sshfs|rclone|s3fs|gcsfuse|gvfsd-fuse|glusterfs|ceph-fuse)");

  private NetworkDrive() {}

  /** Returns false if the system does not tell, as after a chroot. */
  public static boolean holds(Path folder) {
    try {
      Path real = folder.toRealPath();
      return isRemote(real.toString(), Files.getFileStore(real).type())
          || (Kernel32.isAvailable() && Kernel32.isOnRemoteDrive(real));
    } catch (IOException e) {
      // The logger is no constant, because setting up the log would delay every start.
      LoggerFactory.getLogger(NetworkDrive.class)
          .atDebug()
          .setCause(e)
          .log("the file system of the home is unknown");
      return false;
    }
  }

  static boolean isRemote(String path, String fileSystem) {
    return path.startsWith("\\\\") || TYPES.matcher(fileSystem.toLowerCase(Locale.ROOT)).matches();
  }
}
