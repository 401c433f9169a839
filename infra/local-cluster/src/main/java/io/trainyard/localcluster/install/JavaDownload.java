package io.trainyard.localcluster.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.download.DiskErrors;
import io.trainyard.system.download.Download;
import io.trainyard.system.download.DownloadException;
import io.trainyard.system.download.Downloader;
import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/**
 * Downloads the newest Java 17 runtime of Eclipse Temurin, and compares it with the checksum that
 * Adoptium publishes. Blocking; of several processes, one downloads and the others wait for it.
 *
 * @param folder where {@link CassandraJava} finds it afterwards
 * @param system the value of os.name
 * @param processor the value of os.arch
 */
public record JavaDownload(
    Map<String, String> environment, Path folder, String system, String processor) {
  public static final String VARIABLE = "TRAINYARD_JAVA_MIRROR";

  static final String NAME = "temurin-" + CassandraJava.NEEDED;

  private static final long MAX_LIST_BYTES = 1_000_000;

  public static JavaDownload ofThisMachine(Map<String, String> environment) {
    return new JavaDownload(
        environment,
        Path.of(System.getProperty("user.home")).resolve(CassandraJava.DOWNLOADS),
        System.getProperty("os.name"),
        System.getProperty("os.arch"));
  }

  /** Where Adoptium's API describes the newest release for this computer. */
  public String address() {
    String api = environment.getOrDefault(VARIABLE, "").strip().replaceFirst("/+$", "");
    return "%s/v3/assets/latest/%s/hotspot?image_type=jre&os=%s&architecture=%s"
        .formatted(
            api.isEmpty() ? "https://api.adoptium.net" : api,
            CassandraJava.NEEDED,
            system.startsWith("Mac") ? "mac" : "linux",
            processor.matches("amd64|x86_64") ? "x64" : processor);
  }

  /**
   * Does nothing if it is there already.
   *
   * @throws LocalClusterException with the reason, and what the user can do instead
   */
  public void install(Download.Progress progress) throws InterruptedException {
    try {
      Files.createDirectories(folder);
      installOnce(progress);
    } catch (IOException e) {
      throw new LocalClusterException(
          "Cassandra needs Java 17. Trainyard tried to download it from %s, but %s. Check the"
                  .formatted(address().replaceFirst("/v3/.*", ""), reason(e))
              + " network and HTTPS_PROXY, or install a Java 17 beside your Java.",
          e);
    }
  }

  private String reason(IOException failure) {
    return failure instanceof DownloadException
        ? String.valueOf(failure.getMessage())
        : DiskErrors.describe(folder, failure);
  }

  private void installOnce(Download.Progress progress) throws IOException, InterruptedException {
    // A file lock excludes only other processes.
    synchronized (JavaDownload.class) {
      try (FileChannel lock =
          FileChannel.open(
              folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        var _ = lock.lock();
        if (JavaInstallation.in(folder.resolve(NAME)).isEmpty()) {
          Downloader downloader = new Downloader(environment);
          Download archive = newest(downloader);
          downloader.fetch(archive, progress);
          unpack(archive.target());
        }
      }
    }
  }

  private Download newest(Downloader downloader) throws IOException, InterruptedException {
    JsonNode file = releases(downloader).path(0).path("binary").path("package");
    String checksum = file.path("checksum").asText();
    long size = file.path("size").asLong();
    if (size <= 0 || !checksum.matches("\\p{XDigit}{64}")) {
      throw refused("it names no Java with a checksum for " + system + " on " + processor);
    }
    return new Download(
        Downloader.address(file.path("link").asText()),
        folder.resolve(NAME + ".tar.gz"),
        size,
        size,
        part -> Digests.sha256OfFile(part).equalsIgnoreCase(checksum));
  }

  private JsonNode releases(Downloader downloader) throws IOException, InterruptedException {
    Path list = folder.resolve("releases.json");
    PatientFiles.delete(Download.partOf(list));
    downloader.fetch(
        new Download(Downloader.address(address()), list, 0, MAX_LIST_BYTES, part -> true),
        (bytes, of) -> {});
    try {
      return Json.tree(Files.readAllBytes(list));
    } catch (JsonProcessingException e) {
      throw refused("it sends no list of releases, perhaps the login of this network");
    } finally {
      PatientFiles.delete(list);
    }
  }

  /** The runtime gets its name only when it is complete. */
  private void unpack(Path archive) throws IOException, InterruptedException {
    Path unpacked = folder.resolve("unpacking");
    PatientFiles.deleteTree(unpacked);
    Files.createDirectory(unpacked);
    try {
      Process tar =
          new ProcessBuilder(
                  "tar",
                  "-xozf",
                  archive.toString(),
                  "--strip-components=1",
                  "-C",
                  unpacked.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (tar.waitFor() != 0) {
        throw new IOException(output.lines().findFirst().orElse("tar failed"));
      }
      Path home = homeIn(unpacked);
      PatientFiles.deleteTree(folder.resolve(NAME));
      PatientFiles.move(home, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      PatientFiles.deleteTree(unpacked);
      PatientFiles.delete(archive);
    }
  }

  private static Path homeIn(Path unpacked) throws DownloadException {
    Path ofMac = unpacked.resolve(CassandraJava.MAC_HOME);
    Path home = Files.isDirectory(ofMac) ? ofMac : unpacked;
    if (JavaInstallation.in(home)
        .filter(java -> java.feature() == CassandraJava.NEEDED)
        .isEmpty()) {
      throw refused("the file that it sends is no Java " + CassandraJava.NEEDED);
    }
    return home;
  }

  private static DownloadException refused(String why) {
    return new DownloadException(DownloadException.Kind.FINAL, why);
  }
}
