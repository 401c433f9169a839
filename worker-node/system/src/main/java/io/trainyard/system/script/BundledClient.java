package io.trainyard.system.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The Python client of this installation, unpacked into a folder. */
public record BundledClient(Path folder) {
  /** Unpacks it for one script, which may then add files. */
  public static BundledClient unpack(Path folder) throws IOException {
    write(sources(), folder);
    return new BundledClient(folder);
  }

  /**
   * Unpacks it once for each content, so that Python can reuse its bytecode. Several processes may
   * call this at once.
   */
  public static BundledClient cachedIn(Path cache) throws IOException {
    SortedMap<String, byte[]> sources = sources();
    Path folder = cache.resolve(hash(sources));
    if (!Files.isDirectory(folder)) {
      Path draft = Files.createTempDirectory(Files.createDirectories(cache), "new");
      try {
        write(sources, draft);
        PatientFiles.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        if (!Files.isDirectory(folder)) {
          throw e;
        }
      } finally {
        PatientFiles.deleteTree(draft);
      }
    }
    return new BundledClient(folder);
  }

  /** Returns the PYTHONPATH with which Python loads the hooks first, and then finds the rest. */
  public String pythonPath(String rest) {
    Path startup = folder.resolve("trainyard", "follow", "startup");
    return startup + (rest.isEmpty() ? "" : File.pathSeparator + rest);
  }

  private static SortedMap<String, byte[]> sources() throws IOException {
    Path classes = classes();
    if (Files.isDirectory(classes)) {
      return read(classes.resolve("client-python", "src"));
    }
    try (FileSystem jar = FileSystems.newFileSystem(classes)) {
      return read(jar.getPath("/client-python/src"));
    }
  }

  private static Path classes() throws IOException {
    try {
      return Path.of(
          BundledClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("The Python client cannot be found.", e);
    }
  }

  private static SortedMap<String, byte[]> read(Path root) throws IOException {
    SortedMap<String, byte[]> sources = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        sources.put(root.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return sources;
  }

  private static String hash(SortedMap<String, byte[]> sources) {
    MessageDigest digest = Digests.sha256();
    sources.forEach((name, content) -> {
      digest.update((name + '\0' + content.length + '\0').getBytes(UTF_8));
      digest.update(content);
    });
    return HexFormat.of().formatHex(digest.digest(), 0, 8);
  }

  private static void write(Map<String, byte[]> sources, Path folder) throws IOException {
    for (Map.Entry<String, byte[]> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, source.getValue());
    }
  }
}
