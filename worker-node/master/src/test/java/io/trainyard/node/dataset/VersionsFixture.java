package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.DatasetPacker.PackedDataset;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.dataset.version.VersionMaker;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.assertj.core.api.ThrowableAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** Versions of one dataset with their blobs in memory. Each is checked as an import checks it. */
@SuppressWarnings("NullAway.Init")
public abstract class VersionsFixture {
  @TempDir Path folder;
  final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
  public final List<DatasetView> versions = new ArrayList<>();
  private final Map<String, DatasetManifest> manifests = new HashMap<>();
  public List<String> notes = List.of();

  public StoredItems store(UploadedFile file, Map<String, String> options) throws IOException {
    return store(file, null, options);
  }

  StoredItems store(UploadedFile file, @Nullable UploadedFile test, Map<String, String> options)
      throws IOException {
    Content content =
        file.name().endsWith(".zip")
            ? new Content.Pictures(file, test)
            : new Content.Csv(file, test);
    UploadParser parser = new UploadParser(FreeDiskCheck.of(folder, 0));
    try (ParsedDataset read =
        parser.read(
            new DatasetUpload("d", content, UploadOptions.of(options), false, null), scratch())) {
      NewDatasetItems items = NewDatasetItems.of(read, "upload");
      return publish(
          new DatasetPacker(this::put)
              .store(items, new ArrayList<>(), new DatasetStoringProgress().start("d")),
          items.details());
    }
  }

  /** Applies changes that were made to a version, from 1, onto the newest. */
  public Optional<VersionMaker.Made> make(int base, VersionRequest request, UploadedFile... files)
      throws IOException {
    try (ParallelChunkWriter writer = new ParallelChunkWriter(this::put, new ArrayList<>())) {
      return new VersionMaker(id -> Objects.requireNonNull(manifests.get(id)), this::blob)
          .make(
              versions.subList(base - 1, versions.size()),
              request,
              List.of(files),
              scratch(),
              writer);
    }
  }

  StoredItems onto(int base, VersionRequest request, UploadedFile... files) throws IOException {
    VersionMaker.Made made = make(base, request, files).orElseThrow();
    notes = made.notes();
    return publish(made.packed(), made.details());
  }

  public StoredItems change(VersionRequest request, UploadedFile... files) throws IOException {
    return onto(versions.size(), request, files);
  }

  public VersionChain newest() {
    return VersionChain.find(versions.getLast().id(), this::manifest, this::blob).orElseThrow();
  }

  public void removeOldest() {
    manifests.remove(versions.remove(0).id());
  }

  private DatasetManifest manifest(String id) {
    return Optional.ofNullable(manifests.get(id))
        .orElseThrow(() -> new TrainyardException(ErrorCode.DATASET_NOT_FOUND, id));
  }

  public VersionChanges changes() {
    return Objects.requireNonNull(versions.getLast().version()).changes();
  }

  private StoredItems publish(PackedDataset packed, DatasetDetails details) throws IOException {
    DatasetManifest manifest = packed.manifest();
    String id = put(Json.bytes(manifest)).id();
    DatasetView view = view(id, "d", manifest.version() == null ? null : manifest.version().info());
    assertThat(ImportableDataset.verify(view, blob(id), this::blob).details().classItems())
        .isEqualTo(details.classItems());
    manifests.put(id, manifest);
    versions.add(view);
    return new StoredItems(manifest, this::blob);
  }

  public static DatasetView view(String id, String name, @Nullable VersionInfo version) {
    return new DatasetView(
        id,
        name,
        "upload",
        false,
        Instant.EPOCH,
        List.of(),
        0,
        List.of(),
        0,
        0,
        0,
        0,
        0,
        0,
        1,
        List.of(),
        DatasetManifest.IMAGE_CLASSIFICATION,
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        null,
        null,
        version,
        null,
        null,
        null);
  }

  byte[] blob(String id) {
    return Objects.requireNonNull(blobs.get(id));
  }

  private BlobRecord put(byte[] raw) {
    String id = Checksums.sha256(ByteBuffer.wrap(raw));
    blobs.put(id, raw);
    return new BlobRecord(
        id,
        BlobKind.CHUNK,
        BlobCompression.NONE,
        raw.length,
        raw.length,
        1,
        false,
        Instant.EPOCH,
        Map.of());
  }

  private Path scratch() throws IOException {
    return Files.createTempDirectory(folder, "scratch");
  }

  UploadedFile file(String name, byte[] content) throws IOException {
    return new UploadedFile(Files.write(scratch().resolve("part"), content), name);
  }

  public UploadedFile text(String name, String content) throws IOException {
    return file(name, content.getBytes(StandardCharsets.UTF_8));
  }

  UploadedFile zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (var entry : new TreeMap<>(files).entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
      }
    }
    return file("all.zip", bytes.toByteArray());
  }

  /** Rows with the columns x, y and label; row n is on line n + 2. */
  public static String table(int rows, IntFunction<String> label) {
    Random random = new Random(1);
    return IntStream.range(0, rows)
        .mapToObj(row ->
            random.nextInt(9000) / 100.0
                + ","
                + random.nextInt(9000) / 100.0
                + ","
                + label.apply(row))
        .collect(Collectors.joining("\n", "x,y,label\n", "\n"));
  }

  /** 90 rows of the classes ant, bee and cat in turn. */
  public StoredItems storeAnimals() throws IOException {
    return store(
        text("a.csv", table(90, row -> List.of("ant", "bee", "cat").get(row % 3))), Map.of());
  }

  /** The labels by origin, such as "a/1.png", "7" for a line, or "more.csv2". */
  public static Map<String, String> labels(StoredItems items) throws IOException {
    Map<String, String> labels = new HashMap<>();
    items.forEachOrigin((at, origin) ->
        labels.put(origin.file() + (origin.line() == 0 ? "" : origin.line()), items.label(at)));
    return labels;
  }

  public static Correction line(long line, String action, @Nullable String label) {
    return new Correction(null, null, null, line, action, label);
  }

  public static VersionRequest correct(Correction... corrections) {
    return new VersionRequest(List.of(corrections), null, null, null, null);
  }

  public static VersionRequest rename(Map<String, String> classes) {
    return new VersionRequest(null, classes, null, null, null);
  }

  public static VersionRequest add(Addition... additions) {
    return new VersionRequest(null, null, List.of(additions), null, null);
  }

  public static Addition part(int part, @Nullable String item, @Nullable String label) {
    return new Addition(part, item, null, null, label);
  }

  public static void assertRefused(
      ErrorCode code, String words, ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
