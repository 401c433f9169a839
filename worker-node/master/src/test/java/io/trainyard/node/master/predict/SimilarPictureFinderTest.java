package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.node.embedding.EncodingJob;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimilarPictureFinderTest implements TestData {

  private static final Embedding EMBEDDING =
      new PictureEmbedding(Encoder.DINOV2_SMALL, ItemShape.of(4, 4));
  private static final DatasetSplit SPLIT = new DatasetSplit(6000, List.of("c".repeat(64)));
  private static final DatasetManifest MANIFEST =
      DatasetManifest.ofPictures(List.of(4, 4), SmallModel.LABELS, false, SPLIT, SPLIT, SPLIT);

  @Test
  void findsTheNearestPicturesOfAllLearnedSplits() {
    assertThat(find(this, 100.2f, Split.TRAINING))
        .containsExactly("training 100", "training 101", "training 99");
    assertThat(find(this, 100.2f, Split.TRAINING, Split.VALIDATION))
        .containsExactly("training 100", "validation 100", "validation 99");
  }

  @Test
  void searchesOnlyTheFirstPicturesOfALargeSplit() {
    assertThat(find(this, 5999, Split.TRAINING).get(0)).matches("training (4999|5[01]..)");
  }

  @Test
  void findsNoneWithoutStoredEmbeddings() {
    assertThat(find(manifest -> Stream.empty(), 1, Split.TRAINING)).isEmpty();
  }

  private static List<String> find(TestData stored, float first, Split... splits) {
    float[] wanted = new float[EMBEDDING.size()];
    wanted[0] = first;
    return new SimilarPictureFinder(MANIFEST, EMBEDDING, stored)
        .find(wanted, List.of(splits)).stream()
            .map(place -> place.split() + " " + place.index())
            .toList();
  }

  @Override
  public Stream<Chunk> chunks(DatasetManifest manifest) {
    return Stream.empty();
  }

  /** The first number of an embedding is its position, and half more in the validation split. */
  @Override
  public Optional<Chunk> embeddings(
      DatasetManifest manifest, Embedding embedding, EncodingJob job) {
    int itemBytes = Short.BYTES + Float.BYTES * embedding.size();
    ByteBuffer raw = ByteBuffer.allocate(job.items() * itemBytes);
    for (int item = 0; item < job.items(); item++) {
      raw.putFloat(
          item * itemBytes + Short.BYTES,
          job.position() + item + (job.split() == Split.TRAINING ? 0 : 0.5f));
    }
    return Optional.of(
        ChunkCodec.of(
                ItemShape.of(embedding.size()),
                NumberFormat.FLOAT,
                TextSlots.NONE,
                new LabelCodec.ClassIndex(3))
            .unpack(raw.array()));
  }
}
