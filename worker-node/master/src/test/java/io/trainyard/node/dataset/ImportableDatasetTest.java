package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImportableDatasetTest {
  private static final DatasetSplit NONE = new DatasetSplit(0, List.of());

  /** Shape of items with 998 bytes and a 2-byte label, so that 5,000 fit in a chunk. */
  private static final List<Integer> SHAPE = List.of(998, 1);

  private static final NumberLabel PRICE =
      new NumberLabel(
          500,
          new NumberLabel.Levels(0, 1e6, 500, 100),
          new NumberLabel.Targets(0, 1000, null, 500, 100));

  private int reads;
  private List<String> warnings = List.of();

  private ImportableDataset check(DatasetSplit training, int chunkItems) throws IOException {
    DatasetManifest manifest =
        DatasetManifest.ofPictures(SHAPE, List.of("a", "b"), false, training, NONE, NONE);
    return check(manifest, 1000 * chunkItems);
  }

  /** Checks one picture with a label of so many floats. */
  private ImportableDataset checkFloats(int labelFloats, @Nullable NumberLabel number)
      throws IOException {
    DatasetManifest manifest =
        new DatasetManifest(
            DatasetManifest.IMAGE_CLASSIFICATION,
            SHAPE,
            1,
            List.of("price"),
            false,
            null,
            null,
            new DatasetSplit(1, List.of("c")),
            NONE,
            NONE,
            new PicturePreparation(
                PicturePreparation.Fit.STRETCH, null, number, null, null, null, null),
            null,
            null,
            labelFloats,
            null,
            null,
            null);
    return check(manifest, 998 + labelFloats * Double.BYTES);
  }

  private ImportableDataset check(DatasetManifest manifest, int chunkBytes) throws IOException {
    byte[] json = Json.bytes(manifest);
    DatasetView view =
        SampleRecords.datasetView(
            Checksums.sha256(ByteBuffer.wrap(json)),
            "set",
            "upload",
            false,
            Instant.EPOCH,
            SHAPE,
            2,
            List.of("a", "b"),
            manifest.training().items(),
            0,
            0,
            1,
            1,
            1,
            1,
            warnings,
            null,
            null);
    return ImportableDataset.verify(
        view,
        json,
        chunk -> {
          reads++;
          return new byte[chunkBytes];
        });
  }

  @Test
  void keepsTheIdOfAManifestWhoseNumbersAnOlderJavaHasWritten() throws IOException {
    String today = checkFloats(1, PRICE).json();
    String older = today.replace("1000000.0", "2.82879384806159008E17");
    byte[] json = older.getBytes(StandardCharsets.UTF_8);
    String id = Checksums.sha256(ByteBuffer.wrap(json));
    DatasetDetails details = new DatasetDetails("upload", List.of(), List.of(), null);

    ImportableDataset read =
        ImportableDataset.verify(id, "set", details, json, _ -> new byte[998 + Double.BYTES]);

    assertThat(Json.bytes(read.manifest())).isNotEqualTo(json);
    assertThat(read.id()).isEqualTo(id);
    assertThat(read.json()).isEqualTo(older);
  }

  @Test
  void readsAChunkOnceEvenIfItIsListedOften() throws IOException {
    List<String> often = Collections.nCopies(100_000, "c");

    ImportableDataset adopted = check(new DatasetSplit(500_000_000, often), 5_000);

    assertThat(reads).isEqualTo(1);
    assertThat(adopted.details().classItems()).containsExactly(500_000_000L, 0L);
  }

  @Test
  void takesANumberAsOneFloat() throws IOException {
    assertThat(checkFloats(1, PRICE).details().classItems()).containsExactly(1L);
  }

  @Test
  void rejectsFloatLabelsThatDoNotFitWhatIsPredicted() {
    String fault = "its labels do not fit what it predicts";

    assertThatThrownBy(() -> checkFloats(1, null)).hasMessageContaining(fault);
    assertThatThrownBy(() -> checkFloats(0, PRICE)).hasMessageContaining(fault);
    assertThatThrownBy(() -> checkFloats(2, PRICE)).hasMessageContaining(fault);
  }

  @Test
  void keepsWarningsWholeButHarmless() throws IOException {
    String sentence =
        "The rows were read as recordings over time (--as table treats each row alone).";
    warnings = List.of(sentence, "two\nlines", "x".repeat(1_000_000));

    assertThat(check(new DatasetSplit(7, List.of("c")), 7).details().warnings())
        .containsExactly(sentence, "two?lines", "x".repeat(60) + "…");
  }

  @Test
  void rejectsAChunkWithFewerItemsUnlessItIsTheLast() throws IOException {
    assertThat(check(new DatasetSplit(7, List.of("c")), 7).details().classItems())
        .containsExactly(7L, 0L);

    assertThatThrownBy(() -> check(new DatasetSplit(14, List.of("c", "d")), 7))
        .hasMessageContaining("not full");
    assertThatThrownBy(() -> check(new DatasetSplit(14, List.of("c", "c")), 7))
        .hasMessageContaining("not full");
  }
}
