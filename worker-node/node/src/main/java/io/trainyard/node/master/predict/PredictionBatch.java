package io.trainyard.node.master.predict;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.item.ItemContent;
import io.trainyard.node.master.predict.ItemEncoder.EncodedItem;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of a request, so that many go through the network together, and hands on their
 * predictions in order. Not thread-safe.
 */
final class PredictionBatch {
  private final StoredNetworks networks;
  private final OpenModel model;
  private final int top;
  private final PredictionReceiver receiver;
  private final List<Entry> entries = new ArrayList<>();
  private long items;
  private long failures;
  private String firstFailure = "";

  PredictionBatch(StoredNetworks networks, OpenModel model, int top, PredictionReceiver receiver) {
    this.networks = networks;
    this.model = model;
    this.top = top;
    this.receiver = receiver;
  }

  /** Either the content of an item or the reason why it has none. */
  private record Entry(
      String name, List<String> cells, @Nullable EncodedItem item, @Nullable String error) {}

  /** Converts an item. May throw a TrainyardException about this single item. */
  @FunctionalInterface
  interface Encoding {
    EncodedItem encode() throws IOException;
  }

  void add(String name, List<String> cells, Encoding encoding) throws IOException {
    items++;
    try {
      entries.add(new Entry(name, cells, encoding.encode(), null));
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.USER) {
        throw e;
      }
      String error = e.problem().detail();
      entries.add(new Entry(name, cells, null, error));
      firstFailure = failures++ == 0 ? name + ": " + error : firstFailure;
    }
    if (entries.size() >= model.batchSize()) {
      flush();
    }
  }

  /** Hands on the predictions for all items that were added. */
  void flush() throws IOException {
    List<ItemContent> contents =
        entries.stream()
            .map(Entry::item)
            .filter(Objects::nonNull)
            .map(EncodedItem::content)
            .toList();
    float[][] probabilities =
        contents.isEmpty() ? new float[0][] : networks.predict(model, contents);
    int next = 0;
    for (Entry entry : entries) {
      boolean valid = entry.item() != null;
      receiver.add(entry.cells(), prediction(entry, valid ? probabilities[next] : new float[0]));
      next += valid ? 1 : 0;
    }
    entries.clear();
  }

  private ItemPrediction prediction(Entry entry, float[] probabilities) {
    return new ItemPrediction(
        entry.name(),
        ClassRanking.best(probabilities, model.provenance().labels(), top),
        entry.item() == null ? null : entry.item().picture(),
        entry.error());
  }

  /** Counts the items that could not be classified, with the first reason. */
  List<String> notes() {
    return failures == 0
        ? List.of()
        : List.of(
            "%d of %d items could not be classified. The first is %s"
                .formatted(failures, items, firstFailure));
  }
}
