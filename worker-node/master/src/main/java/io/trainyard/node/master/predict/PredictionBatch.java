package io.trainyard.node.master.predict;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Predictor.Delivery;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of a request, so that many go through the network together, and hands on their
 * predictions in order. Items are prepared and formatted on all free threads. Not thread-safe.
 */
final class PredictionBatch implements ItemSink {
  private static final int THRESHOLD_DIGITS = 6;

  /** The limit for inputs that wait to be prepared together. */
  private static final long MAX_WAITING_BYTES = 8 << 20;

  private final StoredNetworks networks;
  private final OpenModel model;
  private final int top;
  private final Predictor.RowOptions options;
  private final PredictionReceiver receiver;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Waiting> waiting = new ArrayList<>();
  private long waitingBytes;
  private @Nullable Agreement agreement;
  private long items;
  private long failures;
  private long unfamiliar;
  private String firstFailure = "";

  PredictionBatch(
      StoredNetworks networks,
      OpenModel model,
      int top,
      Predictor.RowOptions options,
      PredictionReceiver receiver) {
    this.networks = networks;
    this.model = model;
    this.top = top;
    this.options = options;
    this.receiver = receiver;
  }

  /** Either the content of an item or the reason why it has none. */
  private record Entry(
      String name, List<String> cells, @Nullable PreparedItem item, @Nullable String error) {}

  private record Waiting(String name, List<String> cells, IndependentItem item) {}

  private record Formatted(ItemPrediction prediction, Delivery delivery) {}

  @Override
  public void begin(List<String> columns, @Nullable LabelColumn column) throws IOException {
    agreement = column == null ? null : Answers.agreement(model.provenance(), column);
    receiver.begin(columns, model.provenance().label());
  }

  @Override
  public boolean takesListings() {
    return true;
  }

  @Override
  public void add(String name, List<String> cells, PendingItem pending) throws IOException {
    prepareWaiting();
    enter(name, cells, pending);
  }

  @Override
  public void addIndependent(String name, List<String> cells, long bytes, IndependentItem item)
      throws IOException {
    waiting.add(new Waiting(name, cells, item));
    waitingBytes += bytes;
    // The batch of a network for photos can be a single item.
    int enough = Math.max(model.batchSize() - entries.size(), ComputeThreads.shared().limit());
    if (waitingBytes >= MAX_WAITING_BYTES || waiting.size() >= enough) {
      prepareWaiting();
    }
  }

  @Override
  public void flush() throws IOException {
    prepareWaiting();
    predict();
  }

  private void prepareWaiting() throws IOException {
    if (waiting.isEmpty()) {
      return;
    }
    List<PendingItem> started =
        ComputeThreads.shared().map(waiting.size(), i -> start(waiting.get(i).item()));
    for (int i = 0; i < started.size(); i++) {
      enter(waiting.get(i).name(), waiting.get(i).cells(), started.get(i));
    }
    waiting.clear();
    waitingBytes = 0;
  }

  /** The fault of an item must not stop the others, so it is thrown in the item's turn. */
  private static PendingItem start(IndependentItem item) throws IOException {
    try {
      return item.start();
    } catch (TrainyardException e) {
      return () -> {
        throw e;
      };
    }
  }

  private void enter(String name, List<String> cells, PendingItem pending) throws IOException {
    items++;
    try {
      PreparedItem item = pending.prepare();
      entries.add(new Entry(name, cells, options.strict() ? item.strictly() : item, null));
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.USER) {
        throw e;
      }
      entries.add(new Entry(name, cells, null, e.problem().detail()));
    }
    if (entries.size() >= model.batchSize()) {
      predict();
    }
  }

  /** Hands on the predictions for all items that are prepared. */
  private void predict() throws IOException {
    List<StoredNetworks.@Nullable Answer> answers = answers();
    List<Formatted> formatted =
        ParallelItems.map(entries.size(), i -> format(entries.get(i), answers.get(i)));
    for (int i = 0; i < entries.size(); i++) {
      count(entries.get(i), formatted.get(i).prediction());
      formatted.get(i).delivery().run();
    }
    entries.clear();
  }

  /** Returns the network's output for each entry, or null for an entry without an item. */
  private List<StoredNetworks.@Nullable Answer> answers() {
    List<ItemContent> contents =
        entries.stream()
            .map(Entry::item)
            .filter(Objects::nonNull)
            .map(PreparedItem::content)
            .toList();
    List<StoredNetworks.Answer> answers =
        contents.isEmpty() ? List.of() : networks.predict(model, contents);
    List<StoredNetworks.@Nullable Answer> ofEntries = new ArrayList<>();
    int next = 0;
    for (Entry entry : entries) {
      ofEntries.add(entry.item() == null ? null : answers.get(next++));
    }
    return ofEntries;
  }

  private Formatted format(Entry entry, StoredNetworks.@Nullable Answer answer) {
    PreparedItem item = entry.item();
    ItemPrediction prediction =
        item == null || answer == null
            ? ItemPrediction.ofClass(entry.name(), List.of(), null, entry.error())
            : Answers.of(model, entry.name(), item, answer, top, options.threshold());
    return new Formatted(prediction, receiver.format(entry.cells(), prediction));
  }

  private void count(Entry entry, ItemPrediction prediction) {
    if (prediction.error() != null && failures++ == 0) {
      firstFailure = entry.name() + ": " + prediction.error();
    }
    unfamiliar += Boolean.TRUE.equals(prediction.unfamiliar()) ? 1 : 0;
    if (agreement != null) {
      agreement.add(entry.cells(), prediction);
    }
  }

  /** Counts the items that are unfamiliar, and those without an answer, with the first reason. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (failures > 0) {
      notes.add(
          "%d of %d items got no prediction. The first is %s"
              .formatted(failures, items, firstFailure));
    }
    if (unfamiliar > 0) {
      notes.add(
          unfamiliar == 1
              ? ImportNote.ITEM_UNFAMILIAR.sentence(items)
              : ImportNote.ITEMS_UNFAMILIAR.sentence(unfamiliar, items));
    }
    Double threshold = model.threshold();
    if (threshold != null) {
      notes.add(
          "The model answers %s from a probability of %s."
              .formatted(
                  model.provenance().labels().get(1), Words.number(threshold, THRESHOLD_DIGITS)));
    }
    if (agreement != null) {
      notes.addAll(agreement.notes());
    }
    return notes;
  }
}
