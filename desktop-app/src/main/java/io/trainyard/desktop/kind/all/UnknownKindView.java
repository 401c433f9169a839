package io.trainyard.desktop.kind.all;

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
import java.util.stream.Collectors;

/** A kind that only a newer master knows. Its datasets are listed, without anything special. */
final class UnknownKindView implements KindView {

  @Override
  public String describeItem(Translations texts, List<Integer> shape, int textColumns) {
    return shape.stream().limit(2).map(String::valueOf).collect(Collectors.joining(" × "));
  }

  @Override
  public SampleList samples(DatasetsClient client, DatasetView dataset) {
    return client.samples(dataset.id());
  }

  @Override
  public Optional<ItemDrawing> drawing(ItemSample item) {
    return Optional.empty();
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
