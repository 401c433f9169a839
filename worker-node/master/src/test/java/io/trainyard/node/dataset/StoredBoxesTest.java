package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredBoxesTest {
  private static final BoundingBox BOX = new BoundingBox(0.25, 0.25, 0.5, 0.75);
  private static final int VALUES = PictureBoxes.valuesFor(2);
  private static final DatasetSplit NONE = new DatasetSplit(0, List.of());
  private static final DatasetManifest MANIFEST =
      new DatasetManifest(
          DatasetManifest.IMAGE_CLASSIFICATION,
          List.of(56, 56, 3),
          2,
          List.of("bolt", "nut"),
          false,
          null,
          null,
          new DatasetSplit(1, List.of("c")),
          NONE,
          NONE,
          new PicturePreparation(
              PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("COCO")),
          null,
          null,
          VALUES,
          null,
          null,
          null);

  private static byte[] chunk(ClassBox... boxes) {
    ByteBuffer raw = ByteBuffer.allocate(VALUES * Double.BYTES + MANIFEST.itemSize());
    LabelCodec.of(MANIFEST)
        .write(new PictureBoxes(BoundingBox.WHOLE, List.of(boxes), List.of()).toLabel(VALUES), raw);
    return raw.array();
  }

  private static ImportableDataset verify(byte[] chunk) throws IOException {
    byte[] json = Json.bytes(MANIFEST);
    return ImportableDataset.verify(
        Checksums.sha256(ByteBuffer.wrap(json)),
        "parts",
        new DatasetDetails("upload", List.of(), List.of(), null),
        json,
        id -> chunk);
  }

  @Test
  void anImportCountsTheBoxes() throws IOException {
    ClassBox nut = new ClassBox(1, 1, BOX);

    assertThat(verify(chunk(nut, nut)).details().classItems()).containsExactly(0L, 2L);
  }

  @Test
  void anImportRefusesImpossibleBoxes() {
    assertThatThrownBy(() -> verify(chunk(new ClassBox(2, 1, BOX))))
        .hasMessageContaining("a box is impossible");
    assertThatThrownBy(() -> verify(chunk(new ClassBox(0, 1, new BoundingBox(0, 0, 2, 1)))))
        .hasMessageContaining("a box is impossible");
  }

  @Test
  void aSampleHasItsBoxes() throws IOException {
    Chunk chunk = CachedChunkSource.codecOf(MANIFEST).unpack(chunk(new ClassBox(1, 1, BOX)));

    assertThat(ItemSampler.pick(chunk, MANIFEST).get(0).boxes())
        .containsExactly(ObjectBox.of("nut", null, BOX));
  }
}
