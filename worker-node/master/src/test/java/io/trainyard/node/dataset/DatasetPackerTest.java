package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.StoredGroups;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.CorruptChunkException;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.dataset.stored.IntPages;
import io.trainyard.node.dataset.stored.ItemMetadata;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From an upload to its blobs, and from those back to groups and origins. */
class DatasetPackerTest {
  private static final String PATIENTS =
      IntStream.range(0, 120)
          .mapToObj(i ->
              "P%d,%d.50 kg,%s,2025-03-%02d,%s"
                  .formatted(
                      i % 30,
                      i * 7,
                      i % 4 == 0 ? "red" : "blue",
                      1 + i * 11 % 28,
                      i % 2 == 0 ? "ill" : "well"))
          .collect(Collectors.joining("\n", "patient,weight,colour,day,state\n", ""));

  private final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
  private final Path folder;
  private List<String> warnings = List.of();

  DatasetPackerTest(@TempDir Path folder) {
    this.folder = folder;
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

  private byte[] get(String id) {
    return Objects.requireNonNull(blobs.get(id));
  }

  private DatasetManifest store(DatasetUpload.Content content, Map<String, String> options)
      throws IOException {
    UploadParser parser = new UploadParser(FreeDiskCheck.of(folder, 1));
    try (ParsedDataset parsed =
        parser.read(
            new DatasetUpload("set", content, UploadOptions.of(options), false, null), folder)) {
      warnings = parsed.warnings();
      return new DatasetPacker(this::put)
          .store(
              NewDatasetItems.of(parsed, "upload"),
              new ArrayList<>(),
              new DatasetStoringProgress().start("set"))
          .manifest();
    }
  }

  private DatasetManifest patients(Map<String, String> options) throws IOException {
    Path file = Files.writeString(folder.resolve("t.csv"), PATIENTS);
    return store(new DatasetUpload.Content.Csv(new UploadedFile(file, "t.csv"), null), options);
  }

  /** The first pixel of each picture is the number in its name. */
  private DatasetUpload.Content pictures(List<String> paths) throws IOException {
    Path file = folder.resolve("p.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String path : paths) {
        BufferedImage picture = new BufferedImage(100, 80, BufferedImage.TYPE_INT_RGB);
        picture.setRGB(0, 0, number(path));
        zip.putNextEntry(new ZipEntry(path));
        ImageIO.write(picture, "png", zip);
      }
    }
    return new DatasetUpload.Content.Pictures(new UploadedFile(file, "p.zip"), null);
  }

  private static int number(@Nullable String path) {
    return Integer.parseInt(Objects.requireNonNull(path).replaceAll("\\D", ""));
  }

  private List<ItemSample> items(DatasetManifest manifest, Split split) throws IOException {
    long items = SplitChunks.of(manifest, split).split().items();
    return new ItemLookup(manifest, split, this::get)
        .at(LongStream.range(0, items).boxed().toList(), 256);
  }

  private static String cell(ItemSample item, String column) {
    return Objects.requireNonNull(Objects.requireNonNull(item.cells()).get(column));
  }

  private static DatasetManifest with(
      DatasetManifest m, @Nullable StoredGroups groups, @Nullable StoredOrigins origins) {
    return new DatasetManifest(
        m.kind(),
        m.itemShape(),
        m.classes(),
        m.labels(),
        false,
        m.numbers(),
        m.features(),
        m.training(),
        m.validation(),
        m.test(),
        m.preparation(),
        groups,
        origins,
        null,
        null,
        null,
        null);
  }

  @Test
  void eachRowKeepsItsLineItsCellsAndItsGroup() throws IOException {
    DatasetManifest manifest = patients(Map.of("label", "state"));
    ItemGroups groups = ItemMetadata.groups(manifest, this::get);
    List<String> lines = PATIENTS.lines().toList();

    Set<String> places = new HashSet<>();
    for (Split split : Split.values()) {
      List<ItemSample> items = items(manifest, split);
      for (int i = 0; i < items.size(); i++) {
        ItemSample item = items.get(i);
        assertThat(String.join(",", Objects.requireNonNull(item.cells()).values()))
            .isEqualTo(lines.get(Objects.requireNonNull(item.line()).intValue() - 1))
            .contains("," + Objects.requireNonNull(item.values()).get(0) + "0 kg")
            .endsWith(item.label());
        places.add(cell(item, "patient") + " " + groups.groupOf(split, i) + " " + split);
      }
    }
    assertThat(places).hasSize(30);
    assertThat(manifest.maxFolds()).isEqualTo(30 - manifest.test().items() / 4);
    assertThat(manifest.blobs()).containsExactlyInAnyOrderElementsOf(blobs.keySet());
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @Test
  void theGroupsOfASplitByTimeRiseWithIt() throws IOException {
    DatasetManifest manifest = patients(Map.of("label", "state", "split", "time"));
    ItemGroups groups = ItemMetadata.groups(manifest, this::get);
    List<ItemSample> items = items(manifest, Split.TRAINING);

    Map<Integer, String> days = new TreeMap<>();
    IntStream.range(0, items.size())
        .forEach(i -> days.put(groups.groupOf(Split.TRAINING, i), cell(items.get(i), "day")));

    assertThat(groups.byTime()).isTrue();
    assertThat(List.copyOf(days.values()))
        .hasSizeGreaterThan(15)
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void aDatasetWithoutOriginsRestoresItsCells() throws IOException {
    DatasetManifest manifest = patients(Map.of("label", "state"));
    List<ItemSample> known = items(manifest, Split.TEST);

    List<ItemSample> restored = items(with(manifest, null, null), Split.TEST);

    assertThat(restored)
        .zipSatisfy(
            known,
            (item, original) -> {
              assertThat(item.line()).isNull();
              assertThat(cell(item, "weight") + "0 kg").isEqualTo(cell(original, "weight"));
              assertThat(cell(item, "colour")).isEqualTo(cell(original, "colour"));
              assertThat(cell(item, "day")).isEqualTo(cell(original, "day"));
            });
  }

  @Test
  void picturesKeepTheirNamesInGivenSplits() throws IOException {
    List<String> sets = List.of("train", "train", "val", "test");
    DatasetManifest manifest =
        store(
            pictures(
                IntStream.range(0, 24)
                    .mapToObj(i -> sets.get(i % 4) + (i < 12 ? "/cat/" : "/dog/") + i + ".png")
                    .toList()),
            Map.of());

    Map<Split, String> folders =
        Map.of(Split.TRAINING, "train", Split.VALIDATION, "val", Split.TEST, "test");
    for (Split split : Split.values()) {
      for (ItemSample item : items(manifest, split)) {
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(item.picture()));
        assertThat(picture.getWidth()).isEqualTo(100);
        assertThat(item.file())
            .isEqualTo(
                "%s/%s/%d.png"
                    .formatted(folders.get(split), item.label(), picture.getRGB(0, 0) & 0xFF));
      }
    }
    assertThat(manifest.groups()).isNull();
  }

  @Test
  void equalPicturesStayInOneSplit() throws IOException {
    List<String> paths = new ArrayList<>(List.of("dog/wrong0.png"));
    for (int i = 0; i < 24; i++) {
      String name = i < 12 ? "cat/" : "dog/";
      paths.addAll(List.of(name + i + ".png", name + "copy" + i + ".png"));
    }
    DatasetManifest manifest = store(pictures(paths), Map.of());

    Set<String> places = new HashSet<>();
    for (Split split : Split.values()) {
      items(manifest, split).forEach(item -> places.add(number(item.file()) + " " + split));
    }
    assertThat(places).hasSize(24).anyMatch(place -> place.endsWith("TEST"));
    assertThat(warnings)
        .hasSize(2)
        .last()
        .asString()
        .contains("another class", "cat/0.png", "dog/wrong0.png");
  }

  @Test
  void refusesToSplitPicturesByTime() {
    assertThatThrownBy(() -> store(pictures(List.of("cat/1.png")), Map.of("split", "time")))
        .hasMessageStartingWith("Only a table can be split by time.");
  }

  @Test
  void refusesAPositionBeyondTheSplit() throws IOException {
    ItemLookup items = new ItemLookup(patients(Map.of("label", "state")), Split.TEST, this::get);

    assertThatThrownBy(() -> items.at(List.of(0L, 120L), 256)).hasMessageEndingWith("no item 120.");
  }

  @Test
  void anImportRefusesGroupsAndOriginsThatDoNotFit() throws IOException {
    DatasetManifest manifest = patients(Map.of("label", "state"));
    StoredGroups groups = Objects.requireNonNull(manifest.groups());
    StoredOrigins origins = Objects.requireNonNull(manifest.origins());
    List<String> tooLarge = List.of(put(ByteBuffer.allocate(480).putInt(120).array()).id());
    List<StoredOrigins.Page> noOrigins =
        List.of(
            new StoredOrigins.Page(
                put("x\n".repeat(120).getBytes(StandardCharsets.UTF_8)).id(), 120));

    ItemMetadata.verify(manifest, this::get);
    for (DatasetManifest broken :
        List.of(
            with(manifest, new StoredGroups(99, false, groups.blobs()), null),
            with(manifest, new StoredGroups(2, false, tooLarge), null),
            with(manifest, new StoredGroups(2, false, List.of()), null),
            with(manifest, null, new StoredOrigins(List.of(), origins.pages(), tooLarge, null)),
            with(manifest, null, new StoredOrigins(List.of(), List.of(), origins.order(), null)),
            with(manifest, null, new StoredOrigins(List.of(), noOrigins, origins.order(), null)))) {
      assertThatThrownBy(() -> ItemMetadata.verify(broken, this::get))
          .isInstanceOf(CorruptChunkException.class);
    }
  }

  @Test
  void numbersSurviveMoreThanOneBlob() {
    int items = IntPages.PER_PAGE + 3;
    List<String> ids = new ArrayList<>();

    IntPages.write(IntStream.range(0, items), page -> ids.add(put(page).id()));

    assertThat(IntPages.of(ids, items, this::get).all())
        .isEqualTo(IntStream.range(0, items).toArray());
  }
}
