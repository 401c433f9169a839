package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.dataset.ItemSampler;
import io.trainyard.node.embedding.EncodingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds test items by the answer of a model. Not thread-safe. */
final class TestItemFinder {
  private static final int MAX_ITEMS = 30;

  /** An imported model has no stored embeddings. This many jobs end before clients give up. */
  private static final int MAX_ENCODED_JOBS = 4;

  private final StoredNetworks networks;
  private final OpenModel model;
  private final DatasetManifest manifest;
  private final TestData testData;
  private final List<Long> positions = new ArrayList<>();
  private long itemsBeforeChunk;
  private int encodedItems;

  TestItemFinder(
      StoredNetworks networks, OpenModel model, DatasetManifest manifest, TestData testData) {
    this.networks = networks;
    this.model = model;
    this.manifest = manifest;
    this.testData = testData;
  }

  /**
   * Returns the first test items of one class to which the model gives a class. The rest of the
   * test data is not read if there are enough.
   */
  SampleList find(int actual, int predicted) throws IOException {
    List<ItemSample> found = new ArrayList<>();
    Iterator<Chunk> rest = testData.chunks(manifest).iterator();
    Optional<Embedding> embedding = model.embedding();
    Map<Integer, List<EncodingJob>> jobs =
        embedding.stream()
            .flatMap(step -> EncodingJob.of(manifest, Split.TEST, step).stream())
            .collect(Collectors.groupingBy(EncodingJob::chunk));
    for (int index = 0; found.size() < MAX_ITEMS && rest.hasNext(); index++) {
      Chunk chunk = rest.next();
      if (embedding.isEmpty()) {
        addFrom(chunk, computed(chunk, ofClass(chunk, 0, chunk.items(), actual)), predicted, found);
      }
      for (EncodingJob job : jobs.getOrDefault(index, List.of())) {
        if (found.size() < MAX_ITEMS) {
          addFrom(chunk, embedded(chunk, embedding.orElseThrow(), job, actual), predicted, found);
        }
      }
      itemsBeforeChunk += chunk.items();
    }
    return new SampleList(
        model.provenance().datasetId(), DataKinds.of(manifest).columns(), found, positions);
  }

  private void addFrom(Chunk chunk, Inputs inputs, int predicted, List<ItemSample> found)
      throws IOException {
    if (inputs.items().isEmpty()) {
      return;
    }
    float[][] answers = networks.classify(model, inputs.numbers());
    for (int i = 0; i < answers.length && found.size() < MAX_ITEMS; i++) {
      int answer = ClassRanking.best(answers[i], model.provenance().labels(), 1).get(0).index();
      if (answer == predicted) {
        found.add(ItemSampler.sample(chunk, inputs.items().get(i), manifest));
        positions.add(itemsBeforeChunk + inputs.items().get(i));
      }
    }
  }

  /** Some items of a chunk, and the numbers that the network receives for them. */
  private record Inputs(List<Integer> items, List<float[]> numbers) {}

  private Inputs computed(Chunk chunk, List<Integer> items) {
    List<float[]> numbers = new ArrayList<>();
    for (int from = 0; from < items.size(); from += model.batchSize()) {
      List<Integer> batch = items.subList(from, Math.min(items.size(), from + model.batchSize()));
      numbers.addAll(networks.networkInputs(model, batch.stream().map(chunk::content).toList()));
    }
    return new Inputs(items, numbers);
  }

  private Inputs embedded(Chunk chunk, Embedding embedding, EncodingJob job, int actual) {
    int first = job.key().firstItem();
    List<Integer> items = ofClass(chunk, first, first + job.items(), actual);
    Optional<Chunk> stored =
        items.isEmpty() ? Optional.empty() : testData.embeddings(manifest, embedding, job);
    if (stored.isPresent()) {
      return new Inputs(
          items, items.stream().map(item -> stored.get().content(item - first).numbers()).toList());
    }
    int count = Math.min(items.size(), MAX_ENCODED_JOBS * embedding.itemsPerJob() - encodedItems);
    encodedItems += count;
    return computed(chunk, items.subList(0, count));
  }

  private static List<Integer> ofClass(Chunk chunk, int from, int to, int actual) {
    return IntStream.range(from, to).filter(item -> chunk.label(item) == actual).boxed().toList();
  }
}
