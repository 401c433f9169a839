package io.trainyard.desktop.kind.picture;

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

/** Pictures, which are shown as they are stored. */
public final class PictureKindView implements KindView {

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
    return item.png() == null ? Optional.empty() : Optional.of(new PictureDrawing(item));
  }

  @Override
  public boolean offersAugmentation() {
    return true;
  }

  @Override
  public boolean suits(Encoder.Input input, DatasetView dataset) {
    return input == Encoder.Input.PICTURES && isGreyOrColour(dataset.itemShape());
  }

  private static boolean isGreyOrColour(List<Integer> shape) {
    return shape.size() == 2 || (shape.size() == 3 && (shape.get(2) == 1 || shape.get(2) == 3));
  }
}
