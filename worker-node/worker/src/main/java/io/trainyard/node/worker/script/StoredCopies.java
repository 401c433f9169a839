package io.trainyard.node.worker.script;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * What the run has of the files in a workspace. It is kept there, for the worker that sends the
 * rest after this one was killed.
 *
 * @param bytes the sizes of the stored files by their names
 * @param deleted those that the script has deleted before its end
 * @param succeeded whether the script has exited with 0
 */
record StoredCopies(Map<String, Long> bytes, List<String> deleted, boolean succeeded) {
  private static final byte[] ZIP_START = {'P', 'K', 3, 4};
  private static final int MAX_JSON_BYTES = 10_000_000;

  static StoredCopies of(ScriptWorkspace workspace) throws IOException {
    try {
      return Json.read(Files.readAllBytes(file(workspace)), StoredCopies.class);
    } catch (NoSuchFileException | JsonProcessingException missingOrDamaged) {
      return new StoredCopies(Map.of(), List.of(), false);
    }
  }

  void saveIn(ScriptWorkspace workspace) throws IOException {
    Path part = Files.write(workspace.state().resolve("stored.part"), Json.bytes(this));
    PatientFiles.move(part, file(workspace), StandardCopyOption.ATOMIC_MOVE);
  }

  private static Path file(ScriptWorkspace workspace) {
    return workspace.state().resolve("stored.json");
  }

  /** Whether a kill has probably interrupted its writing, so that a resume must not get it. */
  boolean seemsCutOff(String name, Path file) throws IOException {
    long size = file.toFile().length();
    long stored = bytes.containsKey(name) ? bytes.get(name) : usualBytes(name);
    if (succeeded || !file.toFile().canRead()) {
      return false;
    } else if (beginsAsZip(file)) {
      return !isWholeZip(file);
    }
    return (size < stored && !isWholeJson(name, file)) || (size == 0 && ScriptFile.isWeights(name));
  }

  /** Weights with another number are about as large. Their headers differ by some bytes. */
  private long usualBytes(String name) {
    String family = ScriptFile.familyOf(name);
    return bytes.entrySet().stream()
        .filter(it -> ScriptFile.isWeights(name) && ScriptFile.familyOf(it.getKey()).equals(family))
        .mapToLong(it -> it.getValue() - it.getValue() / 100)
        .min()
        .orElse(0);
  }

  private static boolean isWholeJson(String name, Path file) throws IOException {
    try {
      return name.endsWith(".json")
          && Files.size(file) < MAX_JSON_BYTES
          && Json.tree(Files.readAllBytes(file)).isContainerNode();
    } catch (JsonProcessingException cutOff) {
      return false;
    }
  }

  private static boolean beginsAsZip(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(ZIP_START.length), ZIP_START);
    }
  }

  /** PyTorch, Keras and NumPy write zip files, whose directory comes last. */
  private static boolean isWholeZip(Path file) throws IOException {
    try (var _ = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
      return true;
    } catch (ZipException withoutDirectory) {
      return false;
    }
  }
}
