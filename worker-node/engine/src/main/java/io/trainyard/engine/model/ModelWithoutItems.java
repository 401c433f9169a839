package io.trainyard.engine.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.score.Assessment;
import io.trainyard.engine.archive.StoredZipWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Copies a stored model file without values from the user's data: the example row that versions up
 * to 0.2.0 stored, and a regression's true targets in the assessment. Thread-safe.
 */
public final class ModelWithoutItems {
  private ModelWithoutItems() {}

  /**
   * Writes the copy without closing the stream. The same file always gives the same bytes.
   *
   * @param id the model's id, which the copy gets as its zip comment, because its own hash differs
   * @return false, with nothing written, if the file has nothing to leave out
   */
  public static boolean write(Path file, String id, OutputStream to) throws IOException {
    ModelProvenance provenance = ModelFile.readProvenance(file);
    if (!hasRealExamples(file, provenance) && regressionAssessment(file, provenance).isEmpty()) {
      return false;
    }
    StoredZipWriter zip = new StoredZipWriter(to);
    Set<String> entries = copyAllButReadme(file, provenance, zip);
    zip.add(
        ModelFile.README,
        ModelReadme.of(provenance)
            + ModelReadme.end(entries, ModelFile.readAssessment(file, JsonNode.class)));
    zip.comment(id);
    zip.finish();
    return true;
  }

  /** Copies the cleaned entries except the README, and returns their names. */
  public static Set<String> copyAllButReadme(
      Path file, ModelProvenance provenance, StoredZipWriter zip) throws IOException {
    Map<String, byte[]> replaced = new HashMap<>();
    replaced.put(ModelFile.PROVENANCE, Json.bytes(provenance));
    regressionAssessment(file, provenance)
        .ifPresent(all -> replaced.put(ModelFile.ASSESSMENT, Json.bytes(all.withoutItems())));
    try (ZipFile model = new ZipFile(file.toFile())) {
      List<String> names =
          model.stream()
              .map(ZipEntry::getName)
              .filter(name -> !name.equals(ModelFile.README))
              .toList();
      for (String name : names) {
        byte[] other = replaced.get(name);
        zip.add(name, other == null ? out -> copy(model, name, out) : out -> out.write(other));
      }
      return Set.copyOf(names);
    }
  }

  /** A classifier's assessment has only positions and class names, so it needs no cleaning. */
  private static Optional<Assessment> regressionAssessment(Path file, ModelProvenance provenance)
      throws IOException {
    return ModelKinds.labelExport(provenance, null).assessmentRevealsItems()
        ? ModelFile.readAssessment(file, Assessment.class)
        : Optional.empty();
  }

  private static void copy(ZipFile model, String name, OutputStream out) throws IOException {
    try (InputStream in = model.getInputStream(model.getEntry(name))) {
      in.transferTo(out);
    }
  }

  private static boolean hasRealExamples(Path file, ModelProvenance provenance) throws IOException {
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    try (ZipFile model = new ZipFile(file.toFile())) {
      copy(model, ModelFile.PROVENANCE, stored);
    }
    return !examples(stored.toByteArray()).equals(examples(Json.bytes(provenance)));
  }

  private static List<String> examples(byte[] provenance) throws IOException {
    return Json.tree(provenance).findValuesAsText("example");
  }
}
