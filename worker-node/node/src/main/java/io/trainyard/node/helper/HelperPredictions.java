package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.TrainingPredictions;
import io.trainyard.engine.detection.DetectionTarget;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardPlanner.WorkerTiming;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Lets helpers predict items for the assessment after the last epoch, while the owner tests the
 * model. Helpers begin with the last items. The owner begins with the first and predicts whatever
 * is missing, so it never waits. Only the training thread uses it.
 */
public final class HelperPredictions implements TrainingPredictions, AutoCloseable {

  /** Limits the predictions to 8 MB. */
  private static final int MAX_FLOATS = 2_000_000;

  /**
   * With more frequent reads, an owner with a slow link to Redis would lose more time than it
   * gains.
   */
  private static final long READ_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final TrainingJob job;
  private final ExchangeBackoff backoff;
  private final LongSupplier nanoTime;
  private final Wanted wanted;
  private final int outputSize;

  /** The outputs in the shape (item, output), with NaN where none have arrived. */
  private float[] predictions = new float[0];

  private long lastReadAt;
  private int parameterCount;

  /**
   * What the helpers' {@link HelperTraining.Predictor} should compute.
   *
   * @param itemCount maps the number of trained epochs to the number of items
   * @param outputSize the number of floats for one item
   */
  public record Wanted(IntUnaryOperator itemCount, int outputSize, int itemsPerMessage) {
    /**
     * Asks for the training items that the assessment needs, or for none if the run has trees,
     * because helpers save more time by growing those. The assessment of a detector needs none.
     */
    public static Wanted of(TrainingJob job) {
      return new Wanted(
          epochs ->
              job.hyperparameters().trees() || job.layout().target() instanceof DetectionTarget
                  ? 0
                  : Assessor.trainingSampleSize(job, epochs),
          job.layout().target().outputSize(),
          1024);
    }
  }

  public HelperPredictions(
      WorkerExchange exchange,
      ExchangeKeys keys,
      TrainingJob job,
      Wanted wanted,
      LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.job = job;
    this.backoff = new ExchangeBackoff(keys.runId(), nanoTime);
    this.nanoTime = nanoTime;
    this.wanted = wanted;
    this.outputSize = wanted.outputSize();
  }

  /**
   * Divides the items among those helpers whose link can carry the parameters and predictions in
   * time.
   */
  void request(WorkerTiming owner, List<WorkerTiming> helpers, FloatArray parameters, int epochs) {
    parameterCount = parameters.length();
    int items = Math.min(wanted.itemCount().applyAsInt(epochs), MAX_FLOATS / outputSize);
    List<WorkerTiming> chosen =
        helpers.stream().filter(helper -> isWorthAsking(owner, helper, items)).toList();
    if (chosen.isEmpty()) {
      return;
    }
    predictions = new float[items * outputSize];
    Arrays.fill(predictions, Float.NaN);
    lastReadAt = nanoTime.getAsLong() - READ_INTERVAL_NANOS;
    backoff.run(() -> finalParameters().store(exchange, parameters::get));
    for (int helperIndex = 0; helperIndex < chosen.size(); helperIndex++) {
      String inbox = keys.helperInbox(chosen.get(helperIndex).worker());
      byte[] message =
          new HelperMessage.Predict(rangesFor(items, helperIndex, chosen.size())).encode();
      backoff.run(() -> exchange.push(inbox, message));
    }
  }

  /**
   * Compares the transfer with the time that the owner would need for the predictions, which is at
   * least a third of the time for training on the items. The helper's delay was measured for two
   * deltas.
   */
  private boolean isWorthAsking(WorkerTiming owner, WorkerTiming helper, int items) {

    double bytes = Float.BYTES * (parameterCount + (double) items * outputSize);
    double transferNanos =
        helper.delayNanos() * bytes / (2.0 * QuantizedDelta.bytesFor(parameterCount));
    return transferNanos < owner.stepNanos() / 3 * items / job.hyperparameters().batchSize();
  }

  /** Deals the ranges out to the helpers in turn, starting with the last range. */
  private List<HelperMessage.ItemRange> rangesFor(int items, int helperIndex, int helpers) {
    int size = wanted.itemsPerMessage();
    return IntStream.iterate(
            (items - 1) / size - helperIndex, range -> range >= 0, range -> range - helpers)
        .mapToObj(
            range ->
                new HelperMessage.ItemRange(range * size, Math.min(size, items - range * size)))
        .toList();
  }

  @Override
  public Optional<List<float[]>> of(long first, int count) {
    if ((first + count) * outputSize > predictions.length) {
      return Optional.empty();
    }
    readIfDue();
    int from = (int) first * outputSize;
    boolean complete =
        IntStream.range(from, from + count * outputSize)
            .allMatch(i -> Float.isFinite(predictions[i]));
    return complete ? Optional.of(rows(from, count)) : Optional.empty();
  }

  private List<float[]> rows(int from, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                Arrays.copyOfRange(predictions, from + i * outputSize, from + (i + 1) * outputSize))
        .toList();
  }

  /**
   * Fetches the predictions that have arrived. Call it during long work, because they expire in
   * Redis.
   */
  public void readIfDue() {
    if (predictions.length > 0 && nanoTime.getAsLong() - lastReadAt >= READ_INTERVAL_NANOS) {
      for (Optional<MessageEnvelope> envelope = receive();
          envelope.isPresent();
          envelope = receive()) {
        keep(envelope.get());
      }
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
        && floats.remaining() == message.range().count() * outputSize
        && message.range().first() * outputSize + floats.remaining() <= predictions.length) {
      floats.get(predictions, message.range().first() * outputSize, floats.remaining());
    }
  }

  private ExchangeArray finalParameters() {
    return keys.finalParameters(parameterCount);
  }

  @Override
  public void close() {
    if (predictions.length > 0) {
      backoff.run(() -> exchange.delete(finalParameters().keys().toArray(String[]::new)));
    }
  }
}
