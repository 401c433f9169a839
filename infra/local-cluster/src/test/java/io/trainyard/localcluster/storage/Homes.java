package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.control.Downtime;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes homes with real files, and backs them up and restores them. */
public record Homes(Path folder) {
  public static final Instant NOW = Instant.parse("2026-12-01T14:03:00Z");
  public static final String BLOB = "box-embedded/data/store/blobs/3f/3f2a";

  /** Each file has the name of the home and its own path as its content. */
  public TrainyardHome with(String name, String... files) throws IOException {
    TrainyardHome home = TrainyardHome.open(folder.resolve(name));
    for (String file : files) {
      Files.createDirectories(home.folder().resolve(file).getParent());
      Files.writeString(home.folder().resolve(file), name + " " + file);
    }
    return home;
  }

  public Path backUp(TrainyardHome home) throws IOException, InterruptedException {
    Path file = folder.resolve("backup.zip");
    run(home, new Backup(home).job(file, NOW, (done, total) -> {}, warning -> {}));
    return file;
  }

  /** Returns the folder with the former data. */
  public static Path restore(TrainyardHome home, Path file)
      throws IOException, InterruptedException {
    Job job = new Restore(home, file).job(NOW, (done, total) -> {});
    run(home, job);
    return ((RestoreCommit) job.commit()).formerIn(home);
  }

  public static void run(TrainyardHome home, Job job) throws IOException, InterruptedException {
    try (Downtime downtime = new Downtime(home, () -> {}, note -> {})) {
      downtime.run(job);
    }
  }

  /**
   * The content of all files by their paths, without locks, the access token and the mark of an
   * ended sharing.
   */
  public static Map<String, String> filesIn(Path root) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        String name = root.relativize(path).toString().replace('\\', '/');
        if (!name.matches(".*\\.lock|token|auth-header|sharing-ended|restored")) {
          files.put(name, Files.readString(path));
        }
      }
    }
    return files;
  }
}
