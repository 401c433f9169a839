package io.trainyard.desktop.kind.recording;

import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;

/** Recordings, which are shown as a curve for each channel. */
public final class RecordingKindView implements KindView {

  @Override
  public String describeItem(Translations texts, List<Integer> shape, int textColumns) {
    return texts.get("datasets.recordingShape", shape.get(0), shape.get(1));
  }

  @Override
  public SampleList samples(DatasetsClient client, DatasetView dataset) {
    return client.samples(dataset.id());
  }

  @Override
  public Optional<ItemDrawing> drawing(ItemSample item) {
    return Optional.ofNullable(item.recording()).map(RecordingDrawing::new);
  }

  @Override
  public boolean offersAugmentation() {
    return false;
  }

  @Override
  public boolean suits(Encoder.Input input, DatasetView dataset) {
    return false;
  }
}
