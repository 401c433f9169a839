package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;

/** The embedding of pictures of any size, grey or in colour. */
public record PictureEmbedding(Encoder encoder, ItemShape picture) implements Embedding {
  @Override
  public int size() {
    return encoder.embeddingSize();
  }

  @Override
  public String id() {
    return encoder.key() + "/1/" + picture;
  }

  @Override
  public int itemsPerJob() {
    return encoder == Encoder.DINOV2_SMALL ? 12 : 36;
  }

  @Override
  public double gigaflopsPerItem() {
    return encoder == Encoder.DINOV2_SMALL ? 12.2 : 3.6;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    throw new UnsupportedOperationException("SKELETON");
  }
}
