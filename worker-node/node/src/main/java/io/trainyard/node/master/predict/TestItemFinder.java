package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.data.item.Chunk;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.node.dataset.ItemSampler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds test items by the answer of a model. Not thread-safe. */
final class TestItemFinder {
  private static final int MAX_ITEMS = 30;

  private final StoredNetworks networks;
  private final OpenModel model;
  private final DatasetManifest manifest;

  TestItemFinder(StoredNetworks networks, OpenModel model, DatasetManifest manifest) {
    this.networks = networks;
    this.model = model;
    this.manifest = manifest;
  }

  /**
   * The first test items of one class to which the model gives a class.
   *
   * @param chunks the test data; the rest is not read if there are enough items
   */
  SampleList find(Stream<Chunk> chunks, int actual, int predicted) throws IOException {
    List<ItemSample> found = new ArrayList<>();
    Iterator<Chunk> rest = chunks.iterator();
    while (rest.hasNext() && found.size() < MAX_ITEMS) {
      addFrom(rest.next(), actual, predicted, found);
    }
    List<Feature> features = Optional.ofNullable(manifest.features()).orElse(List.of());
    return new SampleList(
        model.provenance().datasetId(), features.stream().map(Feature::name).toList(), found);
  }

  private void addFrom(Chunk chunk, int actual, int predicted, List<ItemSample> found)
      throws IOException {
    int[] items =
        IntStream.range(0, chunk.items()).filter(item -> chunk.label(item) == actual).toArray();
    if (items.length == 0) {
      return;
    }
    float[][] answers =
        networks.classify(
            model, IntStream.of(items).mapToObj(item -> numbers(chunk.item(item))).toList());
    for (int i = 0; i < items.length && found.size() < MAX_ITEMS; i++) {
      int answer = ClassRanking.best(answers[i], model.provenance().labels(), 1).get(0).index();
      if (answer == predicted) {
        found.add(ItemSampler.sample(chunk, items[i], manifest));
      }
    }
  }

  /** The numbers that the network receives for a stored item. */
  private float[] numbers(ByteBuffer item) {
    if (manifest.numberFormat() == NumberFormat.BYTE) {
      byte[] pixels = new byte[item.remaining()];
      item.get(pixels);
      return TrainedModel.numbers(pixels);
    }
    float[] numbers = new float[item.remaining() / Float.BYTES];
    item.asFloatBuffer().get(numbers);
    return numbers;
  }
}
