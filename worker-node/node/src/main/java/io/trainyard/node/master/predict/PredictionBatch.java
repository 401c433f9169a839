package io.trainyard.node.master.predict;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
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
final class PredictionBatch implements ItemSink {
  private static final int THRESHOLD_DIGITS = 6;

  private final StoredNetworks networks;
  private final OpenModel model;
  private final int top;
  private final boolean strict;
  private final PredictionReceiver receiver;
  private final List<Entry> entries = new ArrayList<>();
  private @Nullable ClassAgreement agreement;
  private long items;
  private long failures;
  private long unfamiliar;
  private String firstFailure = "";

  PredictionBatch(
      StoredNetworks networks,
      OpenModel model,
      int top,
      boolean strict,
      PredictionReceiver receiver) {
    this.networks = networks;
    this.model = model;
    this.top = top;
    this.strict = strict;
    this.receiver = receiver;
  }

  /** Either the content of an item or the reason why it has none. */
  private record Entry(
      String name, List<String> cells, @Nullable PreparedItem item, @Nullable String error) {}

  @Override
  public void begin(List<String> columns, @Nullable LabelColumn label) throws IOException {
    agreement = label == null ? null : new ClassAgreement(model.provenance().labels(), label);
    receiver.begin(columns, model.classes());
  }

  @Override
  public void add(String name, List<String> cells, PendingItem pending) throws IOException {
    items++;
    try {
      PreparedItem item = pending.prepare();
      entries.add(new Entry(name, cells, strict ? item.strictly() : item, null));
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.USER) {
        throw e;
      }
      String error = e.problem().detail();
      entries.add(new Entry(name, cells, null, error));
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
            .map(PreparedItem::content)
            .toList();
    List<StoredNetworks.Answer> answers =
        contents.isEmpty() ? List.of() : networks.predict(model, contents);
    int next = 0;
    for (Entry entry : entries) {
      PreparedItem item = entry.item();
      ItemPrediction prediction =
          item == null
              ? new ItemPrediction(entry.name(), List.of(), null, entry.error())
              : Answers.of(model, entry.name(), item, answers.get(next++), top);
      if (prediction.error() != null && failures++ == 0) {
        firstFailure = entry.name() + ": " + prediction.error();
      }
      unfamiliar += Boolean.TRUE.equals(prediction.unfamiliar()) ? 1 : 0;
      if (agreement != null) {
        agreement.add(entry.cells(), prediction);
      }
      receiver.add(entry.cells(), prediction);
    }
    entries.clear();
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
          "%d of %d items %s unlike the training data."
              .formatted(unfamiliar, items, unfamiliar == 1 ? "is" : "are"));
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
