package io.trainyard.system.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns MLflow's artifacts into files and pictures of runs. It keeps copies of the newest while the
 * script runs, because {@code log_table} and {@code load_model} read them back. A path begins with
 * the id of MLflow's run. Thread-safe.
 */
final class MlflowArtifacts {
  private static final long MAX_KEPT_BYTES = 1_000_000_000L;
  private static final int MAX_KEPT_FILES = 1_000;

  /** How {@code log_image(key=…, step=…)} names its file, and the thumbnail beside it. */
  private static final Pattern IMAGE =
      Pattern.compile(
          "images/(.+)[+%]step[+%](\\d{1,18})[+%]timestamp[+%](\\d{1,18})[+%].*\\.(png|webp)");

  private final NavigableSet<String> paths = new TreeSet<>();
  private final SequencedMap<String, Path> kept = new LinkedHashMap<>();
  private final Spool spool;

  MlflowArtifacts(Spool spool) {
    this.spool = spool;
  }

  void store(RelayedRun run, String path, InputStream body) throws IOException {
    String name = path.substring(path.indexOf('/') + 1);
    Matcher image = IMAGE.matcher(name);
    if (!image.matches()) {
      var _ = run.store(name, body, content -> keep(path, content));
    } else if (image.group(4).equals("png")) {
      run.batches()
          .add(
              new ScriptMedia.Picture(
                  image.group(1).replaceAll("[~#]", "/"),
                  Long.parseLong(image.group(2)),
                  Long.parseLong(image.group(3)),
                  ScriptRelay.bytes(body),
                  null));
    }
  }

  private synchronized void keep(String path, Path content) throws IOException {
    paths.add(path);
    Path older = kept.remove(path);
    if (older != null) {
      PatientFiles.delete(older);
    }
    if (Files.size(content) <= MAX_KEPT_BYTES) {
      kept.put(path, Files.copy(content, spool.newFile(), StandardCopyOption.REPLACE_EXISTING));
    }
    while (kept.size() > MAX_KEPT_FILES
        || kept.values().stream().mapToLong(it -> it.toFile().length()).sum() > MAX_KEPT_BYTES) {
      PatientFiles.delete(kept.pollFirstEntry().getValue());
    }
  }

  synchronized Object list(String folder) {
    String prefix = folder.replaceFirst("/*$", "/");
    return Map.of(
        "files",
        paths.tailSet(prefix).stream()
            .takeWhile(path -> path.startsWith(prefix))
            .map(path -> path.substring(prefix.length()).split("/", 2))
            .map(parts -> Map.of("path", parts[0], "is_dir", parts.length > 1))
            .distinct()
            .toList());
  }

  synchronized InputStream open(String path) throws IOException {
    Path copy = kept.get(path);
    if (copy == null) {
      throw new TrainyardException(
          ErrorCode.NOT_FOUND,
          "`trainyard run` cannot return %s. A script can read back only the newest 1 GB of what it has logged itself."
              .formatted(Words.printable(path)));
    }
    return Files.newInputStream(copy);
  }
}
