package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.util.Optional;

/** The numbers of a row, followed by the embedding of each of its texts. */
public record TextEmbedding(Optional<Encoder> encoder, TablePreparation table)
    implements Embedding {
  @Override
  public int size() {
    return table.itemSize() + table.texts().size() * 384;
  }

  @Override
  public String id() {
    return "SKELETON";
  }

  @Override
  public int itemsPerJob() {
    return 64;
  }

  @Override
  public double gigaflopsPerItem() {
    return 1;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    throw new UnsupportedOperationException("SKELETON");
  }
}
