package io.trainyard.node.transfer;

import static io.trainyard.node.transfer.TwoClusters.RUN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that invalid and forged exports are rejected and that nothing of them is stored. */
class HostileExportTest {
  @TempDir Path folder;
  private final TwoClusters clusters = new TwoClusters();
  private final Map<String, byte[]> entries = new LinkedHashMap<>();

  @SuppressWarnings("NullAway.Init")
  private ExportIndex index;

  @BeforeEach
  void unpackAValidExport() throws IOException {
    clusters.addSucceededRun(RUN, null);
    Path good = clusters.export(folder.resolve("good.zip"), RUN);
    try (ZipFile zip = new ZipFile(good.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        entries.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
      }
    }
    index = Json.read(Objects.requireNonNull(entries.remove(ExportIndex.NAME)), ExportIndex.class);
  }

  @AfterEach
  void assertThatNothingIsStored() throws IOException {
    assertThat(clusters.storeHere.isEmpty()).isTrue();
    assertThat(clusters.here.appended).isEmpty();
    assertThat(folder.resolve("blob")).doesNotExist();
  }

  @Test
  void rejectsATruncatedFileAndOtherFiles() throws IOException {
    Path file = write(index, Deflater.NO_COMPRESSION);
    byte[] whole = Files.readAllBytes(file);
    assertRefused(Files.write(file, java.util.Arrays.copyOf(whole, whole.length / 2)), "cut off");
    assertRefused(Files.writeString(file, "no zip"), "cut off");
    byte[] model = bytes(blobOfModel());
    assertRefused(Files.write(file, model), "is the file of a model");
  }

  @Test
  void rejectsANewerFormat() throws IOException {
    ExportIndex newer =
        new ExportIndex(
            99,
            "9",
            "there",
            index.exportedAt(),
            index.runs(),
            List.of(),
            index.entries(),
            List.of());
    assertRefused(write(newer, Deflater.NO_COMPRESSION), "has format 99, but this Trainyard");
  }

  @Test
  void rejectsBytesThatDoNotMatchTheirHash() throws IOException {
    for (String name : List.copyOf(entries.keySet())) {
      byte[] good = bytes(name);
      byte[] bad = good.clone();
      bad[bad.length / 2] ^= 1;
      entries.put(name, bad);
      assertRefused(write(index, Deflater.NO_COMPRESSION), "");
      entries.put(name, good);
    }
  }

  @Test
  void rejectsAMissingEntry() throws IOException {
    for (String name : List.copyOf(entries.keySet())) {
      byte[] good = Objects.requireNonNull(entries.remove(name));
      assertRefused(write(index, Deflater.NO_COMPRESSION), "lacks its");
      entries.put(name, good);
    }
  }

  @Test
  void rejectsAnEntryThatIsLongerThanItsIndex() throws IOException {
    entries.put(ExportIndex.metrics(RUN), new byte[1_000_000]);
    assertRefused(write(index, Deflater.NO_COMPRESSION), "does not match its index");
  }

  @Test
  void rejectsARunWithInvalidFields() throws IOException {
    String name = ExportIndex.run(RUN);
    String good = new String(bytes(name), UTF_8);
    assertForged(name, good.replace("\"SUCCEEDED\",\"since\"", "\"RUNNING\",\"since\""), "ended");
    assertForged(
        name, good.replace("\"runId\":\"" + RUN, "\"runId\":\"other"), "the id of another one");
    assertForged(name, good.replace("\"epochs\":3,", "\"epochs\":-3,"), "damaged entry");
    assertForged(name, good.replace("\"tags\":[]", "\"tags\":[\"\\u001b[2J\"]"), "printable");
    assertForged(name, good.replaceFirst("\"since\":\"[^\"]*\",", ""), "lacks EndedRun.view.since");
    assertForged(
        name, good.replace("\"model\":\"MLP\"", "\"model\":\"CNN\""), "the model of another one");
    assertForged(
        name, good.replaceFirst("\"blobId\":\"", "\"blobId\":\"../"), "an invalid blob id");
  }

  @Test
  void rejectsAnEstimateWithAnUnknownMetric() throws IOException {
    String name = ExportIndex.run(RUN);
    JsonNode run = Json.read(bytes(name), JsonNode.class);
    ((ObjectNode) view(run).path("result"))
        .putPOJO("estimate", Estimate.of("auc", 0.5, 0.4, 0.6, 0.1, 100, null, null));

    assertForged(name, new String(Json.bytes(run), UTF_8), "an unknown metric");
  }

  @Test
  void rejectsAnInvalidModel() throws IOException {
    byte[] forged = "not a model".getBytes(UTF_8);
    String id = Checksums.sha256(ByteBuffer.wrap(forged));
    String real = blobOfModel().substring("blobs/".length());
    entries.remove(blobOfModel());
    entries.put(ExportIndex.blob(id), forged);
    String name = ExportIndex.run(RUN);
    assertForged(name, new String(bytes(name), UTF_8).replace(real, id), "with an invalid model");
  }

  @Test
  void rejectsACompressedModel() throws IOException {
    assertRefused(write(reindexed(), Deflater.BEST_COMPRESSION), "has a compressed model");
  }

  /** Such a run would never appear, as its event would not count. */
  @Test
  void rejectsARunWithAnUnknownEnd() throws IOException {
    String name = ExportIndex.run(RUN);
    assertForged(
        name, edited(run -> view(run.without("blobId")).remove("result")), "an unknown way");
    assertForged(
        name,
        edited(run -> ((ObjectNode) run.at("/view/attempts/0")).put("outcome", "ASCENDED")),
        "an unknown way");
    assertForged(name, edited(run -> view(run).put("state", "CANCELLED")), "result");
  }

  @Test
  void rejectsARunThatIsTooLargeForTheJournal() throws IOException {
    String text = edited(run -> run.put("requestHash", "x".repeat(9_000_000)));
    assertForged(ExportIndex.run(RUN), text, "too large for the journal");
  }

  /** Models are found by run id first, so this run would hide the model with that label. */
  @Test
  void rejectsARunIdThatCouldBeALabel() throws IOException {
    clusters.addSucceededRun("production", null);
    assertRefused(clusters.export(folder.resolve("label.zip"), "production"), "is not a valid id");
  }

  @Test
  void rejectsADuplicateRun() throws IOException {
    ExportIndex fitting = reindexed();
    ExportIndex twice =
        new ExportIndex(
            1,
            "1",
            "there",
            index.exportedAt(),
            List.of(RUN, RUN),
            List.of(),
            fitting.entries(),
            List.of());
    assertRefused(write(twice, Deflater.NO_COMPRESSION), "twice");
  }

  @Test
  @Tag("long")
  void rejectsAHistoryThatIsHighlyCompressed() throws IOException {
    byte[] blanks = new byte[150_000_000];
    Arrays.fill(blanks, (byte) '\n');
    entries.put(ExportIndex.metrics(RUN), blanks);
    assertRefused(write(reindexed(), Deflater.BEST_SPEED), "unpacks to");
  }

  @Test
  void rejectsALogLineThatIsTooLong() throws IOException {
    String line = new String(bytes(ExportIndex.logs(RUN)), UTF_8);
    String longer = line.replace("hello", "hello".repeat(200_000));
    assertForged(ExportIndex.logs(RUN), longer, "a line that is too long");
  }

  /** 40 MB of empty objects, which are 40 kB in the file, must not take gigabytes of memory. */
  @Test
  @Tag("long")
  void readsALargeIndexWithLittleMemory() throws IOException {
    String start = new String(Json.bytes(reindexed()), UTF_8).replaceFirst("}$", ",\"more\":[{}");
    byte[] json = (start + ",{}".repeat(13_000_000) + "]}").getBytes(UTF_8);
    Path file = folder.resolve("full.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(ExportIndex.NAME));
      zip.write(json);
      zip.closeEntry();
    }
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertRefused(file, "lacks its");
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(300_000_000);
  }

  @Test
  void rejectsADatasetWithAMissingField() throws IOException {
    String was = clusters.dataset.id();
    ObjectNode manifest = (ObjectNode) Json.tree(bytes(ExportIndex.blob(was)));
    byte[] less = Json.bytes(manifest.without("training"));
    String id = Checksums.sha256(ByteBuffer.wrap(less));
    String view = new String(bytes(ExportIndex.dataset(was)), UTF_8).replace(was, id);
    entries.put(ExportIndex.blob(id), less);
    entries.put(ExportIndex.dataset(id), view.getBytes(UTF_8));
    ExportIndex other =
        new ExportIndex(
            1,
            "1",
            "there",
            index.exportedAt(),
            List.of(),
            List.of(id),
            reindexed().entries(),
            List.of());
    assertRefused(write(other, Deflater.NO_COMPRESSION), "training");
  }

  private String edited(Consumer<ObjectNode> edit) throws IOException {
    ObjectNode run = (ObjectNode) Json.tree(bytes(ExportIndex.run(RUN)));
    edit.accept(run);
    return run.toString();
  }

  private static ObjectNode view(JsonNode run) {
    return (ObjectNode) run.path("view");
  }

  private String blobOfModel() {
    return ExportIndex.blob(ModelResolver.modelId(clusters.there.scenario.run(RUN)));
  }

  private byte[] bytes(String name) {
    return Objects.requireNonNull(entries.get(name), name);
  }

  /** Replaces an entry and updates its hash, so that only the content is wrong. */
  private void assertForged(String name, String text, String why) throws IOException {
    byte[] good = bytes(name);
    assertThat(text).as("the forgery").isNotEqualTo(new String(good, UTF_8));
    entries.put(name, text.getBytes(UTF_8));
    assertRefused(write(reindexed(), Deflater.NO_COMPRESSION), why);
    entries.put(name, good);
  }

  private ExportIndex reindexed() {
    List<ExportIndex.Entry> fitting = new ArrayList<>();
    entries.forEach((name, bytes) ->
        fitting.add(
            new ExportIndex.Entry(name, bytes.length, Checksums.sha256(ByteBuffer.wrap(bytes)))));
    return new ExportIndex(
        1, "1", "there", index.exportedAt(), index.runs(), index.datasets(), fitting, List.of());
  }

  private Path write(ExportIndex with, int level) throws IOException {
    Path file = folder.resolve("forged.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.setLevel(level);
      Map<String, byte[]> all = new LinkedHashMap<>(entries);
      all.put(ExportIndex.NAME, Json.bytes(with));
      for (Map.Entry<String, byte[]> entry : all.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
    return file;
  }

  private void assertRefused(Path file, String why) {
    assertThatThrownBy(() -> clusters.importFile(file))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining(why);
  }
}
