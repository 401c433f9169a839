package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

public record RecordingData(SeriesPreparation recordings) implements DataKind {
  @Override
  public DatasetKind kind() {
    return DatasetKind.SERIES;
  }

  @Override
  public List<String> columns() {
    return recordings.channelNames();
  }

  @Override
  public List<Integer> chooseSamples(Chunk chunk, int classes) {
    return RecordingSamples.choose(
        IntStream.range(0, chunk.items()).mapToDouble(i -> chunk.labelValue(i, 0)).toArray(),
        classes);
  }

  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) {
    return RecordingSamples.of(label, recordings, item.floats());
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    return recordings.itemShape().equals(manifest.itemShape())
            && manifest.numberFormat() == NumberFormat.FLOAT
        ? Optional.empty()
        : Optional.of("its items do not fit its recordings");
  }

  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new RecordingItemPreparer(recordings);
  }
}
