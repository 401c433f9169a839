package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.ModelType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostileModelFileTest {
  @TempDir Path folder;
  private final Map<String, byte[]> entries = new LinkedHashMap<>();

  @BeforeEach
  void readEntriesOfAValidFile() throws IOException {
    Path good = folder.resolve("good.zip");
    TestModels.write(ModelFileTest.trained(ModelType.LSTM), good);
    try (ZipFile zip = new ZipFile(good.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        entries.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
      }
    }
  }

  @Test
  void acceptsTheUnchangedFile() throws IOException {
    assertThat(TestModels.readWithState(write()).provenance().iterations()).isEqualTo(3);
  }

  @Test
  void rejectsMissingEntries() {
    for (String name : new String[] {"coefficients.bin", "configuration.json", "provenance.json"}) {
      byte[] taken = entries.remove(name);
      assertRejected("lacks the entry " + name);
      entries.put(name, taken);
    }
  }

  @Test
  void rejectsUnknownEntries() {
    entries.put("normalizer.bin", new byte[10]);
    assertRejected("\"normalizer.bin\"");
    entries.remove("normalizer.bin");
    entries.put("../../evil", new byte[10]);
    assertRejected("evil");
  }

  @Test
  void rejectsManyEntriesBeforeTheyFillTheMemory() {
    for (int i = 0; i < 2_000; i++) {
      entries.put("entry-" + i, new byte[0]);
    }
    assertRejected("many more entries");
  }

  @Test
  void rejectsSerializedObjectsWithoutReadingThem() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream objects = new ObjectOutputStream(bytes)) {
      objects.writeObject(new Trap());
    }
    byte[] coefficients = entry("coefficients.bin").clone();
    System.arraycopy(bytes.toByteArray(), 0, coefficients, 0, bytes.size());
    entries.put("coefficients.bin", coefficients);

    assertThatThrownBy(() -> TestModels.readWithState(write()))
        .isInstanceOf(InvalidModelException.class);
    assertThat(Trap.sprung).isFalse();
  }

  @Test
  void rejectsShapesThatDoNotFitTheNetwork() {
    replaceProvenance("\"itemShape\":[28,28]", "\"itemShape\":[28,27]");
    assertRejected("size that does not fit");
    replaceProvenance("\"itemShape\":[28,27]", "\"itemShape\":[28,2147483647]");
    assertRejected("impossible network");
    replaceProvenance("\"itemShape\":[28,2147483647]", "\"itemShape\":[28,-28]");
    assertRejected("impossible network");
  }

  @Test
  void rejectsAnArrayThatClaimsAHugeLength() {
    byte[] coefficients = entry("coefficients.bin").clone();
    int length = coefficients.length - 81_674 * 4 - 7 - 8;
    ByteBuffer.wrap(coefficients).putLong(length, Long.MAX_VALUE);
    entries.put("coefficients.bin", coefficients);

    assertRejected("number or type of values");
  }

  @Test
  void rejectsNaN() {
    byte[] coefficients = entry("coefficients.bin").clone();
    ByteBuffer.wrap(coefficients).putFloat(coefficients.length - 4, Float.NaN);
    entries.put("coefficients.bin", coefficients);

    assertRejected("NaN");
  }

  @Test
  void rejectsLayersOfUnknownClasses() {
    String json = new String(entry("configuration.json"), StandardCharsets.UTF_8);
    entries.put(
        "configuration.json",
        json.replace("org.deeplearning4j.nn.conf.layers.LSTM", "com.sun.rowset.JdbcRowSetImpl")
            .getBytes(StandardCharsets.UTF_8));

    assertRejected("com.sun.rowset.JdbcRowSetImpl");
  }

  @Test
  void rejectsHyperparametersOutOfBounds() {
    replaceProvenance("\"learningRate\":0.001", "\"learningRate\":1e308");
    assertRejected("provenance that cannot be read");
  }

  @Test
  void rejectsHyperparametersOfNewerVersions() {
    replaceProvenance("\"learningRate\":0.001", "\"learningRate\":0.001,\"activation\":\"gelu\"");
    assertRejected("no hyperparameter activation");
  }

  @Test
  void rejectsTheStateOfAnotherOptimizer() {
    replaceProvenance("\"learningRate\":0.001", "\"learningRate\":0.001,\"optimizer\":\"sgd\"");
    assertRejected("org.nd4j.linalg.learning.config.Adam");
    String json = new String(entry("configuration.json"), StandardCharsets.UTF_8);
    entries.put(
        "configuration.json",
        json.replace("config.Adam", "config.Nesterovs").getBytes(StandardCharsets.UTF_8));
    assertRejected("updaterState.bin with a size that does not fit");
  }

  @Test
  void rejectsDeeplyNestedJson() {
    entries.put("configuration.json", "[".repeat(500_000).getBytes(StandardCharsets.UTF_8));
    assertRejected("configuration that cannot be read");
  }

  @Test
  void rejectsFilesThatAreNotZips() throws IOException {
    Path file = Files.writeString(folder.resolve("no.zip"), "not a zip at all");

    assertThatThrownBy(() -> TestModels.readWithState(file))
        .isInstanceOf(InvalidModelException.class)
        .hasMessageContaining("not a zip file");
  }

  private byte[] entry(String name) {
    return Objects.requireNonNull(entries.get(name));
  }

  private void replaceProvenance(String old, String by) {
    String json = new String(entry("provenance.json"), StandardCharsets.UTF_8);
    assertThat(json).contains(old);
    entries.put("provenance.json", json.replace(old, by).getBytes(StandardCharsets.UTF_8));
  }

  private void assertRejected(String words) {
    assertThatThrownBy(() -> TestModels.readWithState(write()))
        .isInstanceOf(InvalidModelException.class)
        .hasMessageContaining(words);
  }

  private Path write() throws IOException {
    Path file = folder.resolve("hostile.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
      }
    }
    return file;
  }

  private static final class Trap implements Serializable {
    private static final long serialVersionUID = 1L;
    static boolean sprung;

    private Object readResolve() {
      sprung = true;
      return this;
    }
  }
}
