package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.ModelType;
import io.trainyard.engine.archive.StoredZipWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostileCheckpointTest {
  private final Map<String, byte[]> entries = new LinkedHashMap<>();
  private byte[] good = new byte[0];

  @BeforeEach
  void readEntriesOfAValidFile() throws IOException {
    good = SampleCheckpoints.bytes(SampleCheckpoints.taken(ModelType.LSTM));
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(good))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        entries.put(entry.getName(), zip.readAllBytes());
      }
    }
  }

  @Test
  void acceptsTheUnchangedFile() throws IOException {
    hash();
    assertThat(Checkpoints.read(write()).iteration()).isEqualTo(6);
  }

  @Test
  void rejectsMissingAndUnknownEntries() {
    for (String name : entries.keySet().toArray(String[]::new)) {
      Map<String, byte[]> whole = new LinkedHashMap<>(entries);
      entries.remove(name);
      assertRejected("lacks the entry " + name);
      entries.clear();
      entries.putAll(whole);
    }
    entries.put("evil.bin", new byte[1]);
    assertRejected("extra entries");
  }

  @Test
  void rejectsCompressedEntries() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("checkpoint.json"));
      zip.write(entry("checkpoint.json"));
    }

    assertRejected("compressed", bytes.toByteArray());
  }

  @Test
  void rejectsTruncatedFiles() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 50; i++) {
      // The zip directory at the end is not read; it has less than 300 bytes.
      byte[] cut = Arrays.copyOf(good, random.nextInt(good.length - 300));
      assertThatThrownBy(() -> Checkpoints.read(cut))
          .isInstanceOf(InvalidCheckpointException.class);
    }
    assertRejected("lacks the entry", new byte[0]);
  }

  @Test
  void rejectsAnyChangedByteInTheEntries() {
    SplittableRandom random = new SplittableRandom(2);
    for (int i = 0; i < 50; i++) {
      byte[] changed = good.clone();
      changed[random.nextInt(60, good.length - 300)] ^= 1;
      assertThatThrownBy(() -> Checkpoints.read(changed))
          .isInstanceOf(InvalidCheckpointException.class);
    }
  }

  @Test
  void rejectsContentThatDoesNotMatchItsHash() {
    byte[] parameters = entry("coefficients.bin");
    ByteBuffer.wrap(parameters).putFloat(parameters.length - 4, 1.5f);

    assertRejected("does not match its SHA-256");
  }

  @Test
  void rejectsNaN() {
    for (String name : new String[] {"coefficients.bin", "updaterState.bin"}) {
      byte[] array = entry(name);
      float before = ByteBuffer.wrap(array).getFloat(array.length - 4);
      ByteBuffer.wrap(array).putFloat(array.length - 4, Float.NaN);
      assertRejected("NaN or infinite number in " + name);
      ByteBuffer.wrap(array).putFloat(array.length - 4, before);
    }
  }

  @Test
  void rejectsShapesThatDoNotFitTheNetwork() {
    replace("\"itemShape\":[28,28]", "\"itemShape\":[28,27]");
    assertRejected("size that does not fit");
    replace("\"itemShape\":[28,27]", "\"itemShape\":[28,2147483647]");
    assertRejected("impossible network");
  }

  @Test
  void allocatesNoMemoryForAHugeNetworkThatTheHeaderClaims() {
    // 90 million parameters would not fit into the heap of this test.
    replace("\"itemShape\":[28,28]", "\"itemShape\":[28,170000]");
    byte[] hostile = write();
    ByteBuffer local = ByteBuffer.wrap(hostile).order(java.nio.ByteOrder.LITTLE_ENDIAN);
    int head =
        30 + "checkpoint.json".length() + local.getShort(28) + entry("checkpoint.json").length;
    int claimed = 4 * (4 * 128 * (170_000 + 128 + 1) + 129 * 10) + 136;
    local.putInt(head + 18, claimed).putInt(head + 22, claimed);

    assertRejected("size that does not fit", hostile);
  }

  @Test
  void rejectsAnArrayThatClaimsAHugeLength() {
    byte[] parameters = entry("coefficients.bin");
    int length = parameters.length - 81_674 * 4 - 7 - 8;
    ByteBuffer.wrap(parameters).putLong(length, Long.MAX_VALUE);

    assertRejected("number or type of values");
  }

  @Test
  void rejectsUnknownFormats() {
    replace("\"format\":1", "\"format\":3");
    assertRejected("unknown format 3");
  }

  @Test
  void rejectsABestNetworkThatIsMissing() {
    replace("\"format\":1", "\"format\":2");
    assertRejected("lacks the entry bestCoefficients.bin");
  }

  @Test
  void rejectsHyperparametersOfANewerVersion() {
    replace("\"batchSize\":32", "\"batchSize\":32,\"magic\":7");
    assertRejected("no hyperparameter magic");
  }

  @Test
  void rejectsContradictoryHeaders() {
    assertRejectedAfterReplacing("\"iteration\":6", "\"iteration\":7", "contradicts itself");
    assertRejectedAfterReplacing("\"epochsDone\":1", "\"epochsDone\":2", "contradicts itself");
    assertRejectedAfterReplacing("\"attempt\":2", "\"attempt\":0", "contradicts itself");
  }

  @Test
  void rejectsImpossibleProgress() {
    for (String[] change :
        new String[][] {
          {"\"epochsDone\":1", "\"epochsDone\":-1"},
          {"\"items\":64", "\"items\":1"},
          {"\"items\":64", "\"items\":1e400"},
          {"\"accuracy\":", "\"accuracy\":9"},
          {"\"requestOffset\":9", "\"requestOffset\":-9"},
          {"\"value\":0.002", "\"value\":1e300"},
          {"\"format\":1", "\"format\":1,\"more\":1"},
          {"\"best\":{", "\"best\":[["}
        }) {
      assertRejectedAfterReplacing(change[0], change[1], "malformed checkpoint.json");
    }
    entries.put("checkpoint.json", "[".repeat(500_000).getBytes(StandardCharsets.UTF_8));
    assertRejected("malformed checkpoint.json");
    entries.put("checkpoint.json", "null".getBytes(StandardCharsets.UTF_8));
    assertRejected("empty checkpoint.json");
  }

  @Test
  void rejectsHyperparametersOfNewerVersions() {
    replace("\"batchSize\":32", "\"batchSize\":32,\"activation\":\"gelu\"");
    assertRejected("no hyperparameter activation");
  }

  @Test
  void rejectsTheStateOfAnotherOptimizer() {
    replace("\"batchSize\":32", "\"batchSize\":32,\"optimizer\":\"sgd\"");
    assertRejected("updaterState.bin with a size that does not fit");
  }

  @Test
  void rejectsNullAndMissingFields() {
    String json = new String(entry("checkpoint.json"), StandardCharsets.UTF_8);
    for (String part :
        new String[] {
          "\"runId\":\"run-1\"",
          "\"model\":\"LSTM\"",
          "\"itemShape\":[28,28]",
          "\"key\":\"LEARNING_RATE\"",
          "\"attempt\":2",
          "\"iterations\":2"
        }) {
      assertThat(json).contains(part);
      assertRejectedAfterReplacing(
          part, part.substring(0, part.indexOf(':')) + ":null", "malformed");
    }
    for (String part : new String[] {"provenance", "progress", "hyperparameters", "applied"}) {
      assertRejectedAfterReplacing(
          "\"" + part + "\":", "\"" + part + "\":null,\"x\":", "malformed");
    }
    entries.put("checkpoint.json", "{\"format\":1,\"attempt\":1}".getBytes(StandardCharsets.UTF_8));
    assertRejected("malformed checkpoint.json");
  }

  private void assertRejectedAfterReplacing(String old, String by, String words) {
    byte[] before = entry("checkpoint.json");
    replace(old, by);
    assertRejected(words);
    entries.put("checkpoint.json", before);
  }

  private byte[] entry(String name) {
    return Objects.requireNonNull(entries.get(name));
  }

  private void replace(String old, String by) {
    String json = new String(entry("checkpoint.json"), StandardCharsets.UTF_8);
    assertThat(json).contains(old);
    entries.put("checkpoint.json", json.replace(old, by).getBytes(StandardCharsets.UTF_8));
    hash();
  }

  /** Updates the hash, as an attacker would. */
  private void hash() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        if (!entry.getKey().equals("sha256.txt")) {
          digest.update(entry.getValue());
        }
      }
      entries.put(
          "sha256.txt",
          HexFormat.of().formatHex(digest.digest()).getBytes(StandardCharsets.US_ASCII));
    } catch (java.security.NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private void assertRejected(String words) {
    assertRejected(words, write());
  }

  private static void assertRejected(String words, byte[] file) {
    assertThatThrownBy(() -> Checkpoints.read(file))
        .isInstanceOf(InvalidCheckpointException.class)
        .hasMessageContaining(words);
  }

  private byte[] write() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      StoredZipWriter zip = new StoredZipWriter(bytes);
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.add(entry.getKey(), out -> out.write(entry.getValue()));
      }
      zip.finish();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return bytes.toByteArray();
  }
}
