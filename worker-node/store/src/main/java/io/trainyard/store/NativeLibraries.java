package io.trainyard.store;

import com.github.luben.zstd.util.ZstdVersion;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Unpacks the native libraries of zstd and SQLite once, and keeps them for later starts. By default
 * they are unpacked at every start, which fails on a full disk. Call these methods before the first
 * use of the library; several processes may share the folder.
 */
public final class NativeLibraries {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);

  private NativeLibraries() {}

  /** Has an effect only on Linux. */
  public static void installZstdIn(Path folder) {
    String name = "libzstd-jni-" + ZstdVersion.VERSION + ".so";
    Path library = folder.toAbsolutePath().resolve(name);
    if (System.getProperty("os.name").equals("Linux")
        && install(
            ZstdVersion.class, "/linux/" + System.getProperty("os.arch") + "/" + name, library)) {
      System.setProperty("ZstdNativePath", library.toString());
    }
  }

  public static void installSqliteIn(Path folder) {
    String name = LibraryLoaderUtil.getNativeLibName();
    Path library = folder.toAbsolutePath().resolve(SQLiteJDBCLoader.getVersion() + "-" + name);
    // Asking for the path starts a process, so only the first start does.
    if (Files.exists(library)
        || install(
            SQLiteJDBCLoader.class,
            LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name,
            library)) {
      System.setProperty("org.sqlite.lib.path", folder.toAbsolutePath().toString());
      System.setProperty("org.sqlite.lib.name", library.getFileName().toString());
    }
  }

  private static boolean install(Class<?> owner, String resource, Path library) {
    try (InputStream packed = owner.getResourceAsStream(resource)) {
      if (packed != null && !Files.exists(library)) {
        unpack(packed, library);
      }
      return packed != null;
    } catch (IOException e) {
      LOG.warn("{} cannot be stored, so it is unpacked at each start", library, e);
      return false;
    }
  }

  /** Moves the complete file into place, as other processes may look for it at the same time. */
  private static void unpack(InputStream packed, Path library) throws IOException {
    Path folder = library.toAbsolutePath().getParent();
    Files.createDirectories(folder);
    Path part = Files.createTempFile(folder, "library", ".part");
    try {
      Files.copy(packed, part, StandardCopyOption.REPLACE_EXISTING);
      // Otherwise a power cut leaves an empty library, with which no node can start.
      DiskSync.file(part);
      PatientFiles.move(part, library, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      PatientFiles.delete(part);
    }
  }
}
