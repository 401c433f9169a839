package io.trainyard.node.helper.adaptive;

import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.node.helper.ExchangeArray;
import io.trainyard.node.helper.ExchangeBackoff;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.HelperMessage.ItemRange;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets helpers predict the items that they hold for the test and the assessment, while the owner
 * validates the last epoch. They begin with the items that the owner needs last. The owner predicts
 * whatever is missing, so it never waits. Only the training thread uses it.
 */
public final class HelperPredictions implements KnownPredictions, AutoCloseable {
  /** Limits the predictions to 8 MB for each split. */
  private static final int MAX_FLOATS = 2_000_000;

  /**
   * With more frequent reads, an owner with a slow link to Redis would lose more time than it
   * gains.
   */
  private static final long READ_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final ExchangeBackoff backoff;
  private final LongSupplier nanoTime;
  private final Wanted wanted;

  /** The outputs that have arrived, by the position of their first item. */
  private final NavigableMap<Integer, float[]> arrived = new TreeMap<>();

  private @Nullable ExchangeArray sentParameters;
  private int requestedEpochs;
  private long lastReadAt;

  /**
   * What the helpers' {@link PartDataset.Predictor} should compute.
   *
   * @param itemCount maps the number of trained epochs to the number of items from position 0 on
   * @param testItems the number of test items, whose positions follow the last training part
   * @param parts the training split; null if each helper can compute every position
   * @param outputSize the number of floats for one item
   */
  public record Wanted(
      IntUnaryOperator itemCount,
      long testItems,
      @Nullable ItemParts parts,
      int outputSize,
      int itemsPerMessage) {
    /**
     * Asks for the test items and the training items that the assessment needs, or for none if the
     * run has trees, because helpers save more time by growing those. A detector's outputs would
     * take longer to send than to compute.
     */
    public static Wanted of(TrainingJob job) throws IOException {
      boolean none = job.hyperparameters().trees() || job.layout().target().perItem().isEmpty();
      return new Wanted(
          epochs -> none ? 0 : Assessor.trainingSampleSize(job, epochs),
          none ? 0 : job.test().items(),
          new ItemParts(job.training().items(), job.training().partSize()),
          job.layout().target().outputSize(),
          512);
    }

    int firstTested() {
      return parts == null ? 0 : parts.firstOf(parts.count());
    }
  }

  public HelperPredictions(
      WorkerExchange exchange, ExchangeKeys keys, Wanted wanted, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.backoff = new ExchangeBackoff(keys.runId(), nanoTime);
    this.nanoTime = nanoTime;
    this.wanted = wanted;
  }

  int testItems() {
    // The only chunk of a training split may be smaller than those of the test split.
    int inParts = wanted.firstTested() == partSize() ? partSize() : Integer.MAX_VALUE;
    return (int) Math.min(wanted.testItems(), Math.min(inParts, MAX_FLOATS / wanted.outputSize()));
  }

  /**
   * Divides the items among those helpers whose link can carry the parameters in time. A second
   * request for the same epochs does nothing.
   *
   * @param itemNanos the owner's time for training on one item
   */
  void request(List<RecruitedHelper> helpers, double itemNanos, FloatArray parameters, int epochs) {
    if (epochs == requestedEpochs) {
      return;
    }
    close();
    requestedEpochs = epochs;
    int items = Math.min(wanted.itemCount().applyAsInt(epochs), MAX_FLOATS / wanted.outputSize());
    // A prediction takes about a third of the time for training on the item.
    double ownerNanos = itemNanos / 3 * (items + testItems());
    double bits = Float.SIZE * (parameters.length() + (double) items * wanted.outputSize());
    List<RecruitedHelper> chosen =
        helpers.stream()
            .filter(helper -> bits * 1e3 / helper.megabits().orElse(Double.MAX_VALUE) < ownerNanos)
            .toList();
    send(deal(ranges(items), chosen), parameters);
  }

  /** Returns the ranges in the order in which the owner needs them. None crosses a part's end. */
  private List<ItemRange> ranges(int items) {
    List<ItemRange> ranges = new ArrayList<>();
    addRanges(ranges, wanted.firstTested(), wanted.firstTested() + testItems());
    addRanges(ranges, 0, items);
    return ranges;
  }

  private void addRanges(List<ItemRange> ranges, int from, int to) {
    for (int first = from, count; first < to; first += count) {
      count =
          Math.min(wanted.itemsPerMessage(), Math.min(to - first, partSize() - first % partSize()));
      ranges.add(new ItemRange(first, count));
    }
  }

  private int partSize() {
    return wanted.parts() == null ? Integer.MAX_VALUE : wanted.parts().size();
  }

  private Map<String, List<ItemRange>> deal(List<ItemRange> ranges, List<RecruitedHelper> helpers) {
    Map<String, List<ItemRange>> dealt = new TreeMap<>();
    for (int i = ranges.size() - 1; i >= 0; i--) {
      ItemRange range = ranges.get(i);
      helpers.stream()
          .filter(each ->
              wanted.parts() == null || each.holding().parts().contains(range.first() / partSize()))
          .map(RecruitedHelper::worker)
          .min(Comparator.comparingInt(worker -> dealt.getOrDefault(worker, List.of()).size()))
          .ifPresent(worker -> dealt.computeIfAbsent(worker, id -> new ArrayList<>()).add(range));
    }
    return dealt;
  }

  private void send(Map<String, List<ItemRange>> dealt, FloatArray parameters) {
    if (dealt.isEmpty()) {
      return;
    }
    ExchangeArray stored = keys.finalParameters(requestedEpochs, parameters.length());
    sentParameters = stored;
    lastReadAt = nanoTime.getAsLong() - READ_INTERVAL_NANOS;
    backoff.run(() -> stored.store(exchange, parameters::get));
    dealt.forEach((worker, ranges) -> {
      byte[] message = new HelperMessage.Predict(requestedEpochs, ranges).encode();
      backoff.run(() -> exchange.push(keys.helperInbox(worker), message));
    });
  }

  Optional<List<float[]>> ofTest(long first, int count) {
    return of(wanted.firstTested() + first, count);
  }

  @Override
  public Optional<List<float[]>> of(long first, int count) {
    readIfDue();
    int size = wanted.outputSize();
    List<float[]> rows = new ArrayList<>();
    for (long position = first; position < first + count && !arrived.isEmpty(); position++) {
      Map.Entry<Integer, float[]> range = arrived.floorEntry(Math.toIntExact(position));
      long from = range == null ? 0 : (position - range.getKey()) * size;
      if (range == null || from >= range.getValue().length) {
        break;
      }
      rows.add(Arrays.copyOfRange(range.getValue(), (int) from, (int) from + size));
    }
    return rows.size() == count ? Optional.of(rows) : Optional.empty();
  }

  /**
   * Fetches the predictions that have arrived. Call it during long work, because they expire in
   * Redis.
   */
  public void readIfDue() {
    if (sentParameters != null && nanoTime.getAsLong() - lastReadAt >= READ_INTERVAL_NANOS) {
      Stream.generate(this::receive)
          .takeWhile(Optional::isPresent)
          .forEach(next -> keep(next.get()));
      lastReadAt = nanoTime.getAsLong();
    }
  }

  private Optional<MessageEnvelope> receive() {
    return backoff
        .query(() -> MessageEnvelope.receive(exchange, keys.predictions(), Duration.ZERO))
        .flatMap(received -> received);
  }

  private void keep(MessageEnvelope envelope) {
    FloatBuffer floats = ByteBuffer.wrap(envelope.payload()).asFloatBuffer();
    if (envelope.message() instanceof HelperMessage.Predictions message
        && message.epochs() == requestedEpochs
        && floats.remaining() == message.range().count() * wanted.outputSize()) {
      float[] outputs = new float[floats.remaining()];
      floats.get(outputs);
      if (FloatArray.of(outputs).isFinite()) {
        arrived.put(message.range().first(), outputs);
      }
    }
  }

  @Override
  public void close() {
    ExchangeArray stored = sentParameters;
    if (stored != null) {
      backoff.run(() -> exchange.delete(stored.keys().toArray(String[]::new)));
    }
    sentParameters = null;
    arrived.clear();
  }
}
