package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.TrainingPredictions;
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
 * Lets helpers answer items after the last epoch, while the owner tests the model. They begin with
 * the last items and the owner with the first, so it never waits. For the training thread.
 */
public final class HelperPredictions implements TrainingPredictions, AutoCloseable {

  /** 8 MB. */
  private static final int MAX_NUMBERS = 2_000_000;

  /** An owner that is far from Redis would lose more by asking than it gains. */
  private static final long BETWEEN_READS = Duration.ofMillis(100).toNanos();

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final TrainingJob job;
  private final ExchangeBackoff redis;
  private final LongSupplier nanoTime;
  private final Wanted wanted;
  private final int outputs;

  /** NaN where an answer is missing. */
  private float[] answers = new float[0];

  private long lastRead;
  private int parameterCount;

  /**
   * What the helpers' {@link HelperTraining.Predictor} is asked for.
   *
   * @param items how many, after so many epochs
   * @param outputs the numbers of one answer
   * @param piece the items of one message
   */
  public record Wanted(IntUnaryOperator itemCount, int outputSize, int itemsPerMessage) {
    /** The training items of the assessment, unless there are trees, which are the better work. */
    public static Wanted of(TrainingJob job) {
      return new Wanted(
          epochs -> job.hyperparameters().trees() ? 0 : Assessor.trainingSampleSize(job, epochs),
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
    this.redis = new ExchangeBackoff(keys.runId(), nanoTime);
    this.nanoTime = nanoTime;
    this.wanted = wanted;
    this.outputs = wanted.outputSize();
  }

  /** Asks those helpers whose link carries the network and the answers in time. */
  void request(WorkerTiming owner, List<WorkerTiming> helpers, FloatArray parameters, int epochs) {
    parameterCount = parameters.length();
    int items = Math.min(wanted.itemCount().applyAsInt(epochs), MAX_NUMBERS / outputs);
    List<WorkerTiming> asked =
        helpers.stream().filter(helper -> pays(owner, helper, items)).toList();
    if (asked.isEmpty()) {
      return;
    }
    answers = new float[items * outputs];
    Arrays.fill(answers, Float.NaN);
    lastRead = nanoTime.getAsLong() - BETWEEN_READS;
    redis.run(() -> kept().store(exchange, parameters::get));
    for (int turn = 0; turn < asked.size(); turn++) {
      String list = keys.helperInbox(asked.get(turn).worker());
      byte[] message = new HelperMessage.Predict(pieces(items, turn, asked.size())).encode();
      redis.run(() -> exchange.push(list, message));
    }
  }

  /** Answering a batch takes at least a third of the time of learning it. */
  private boolean pays(WorkerTiming owner, WorkerTiming helper, int items) {

    double bytes = Float.BYTES * (parameterCount + (double) items * outputs);
    double transfer = helper.delayNanos() * bytes / (2.0 * QuantizedDelta.bytesFor(parameterCount));
    return transfer < owner.stepNanos() / 3 * items / job.hyperparameters().batchSize();
  }

  private List<HelperMessage.ItemRange> pieces(int items, int turn, int helpers) {
    int size = wanted.itemsPerMessage();
    return IntStream.iterate((items - 1) / size - turn, at -> at >= 0, at -> at - helpers)
        .mapToObj(at -> new HelperMessage.ItemRange(at * size, Math.min(size, items - at * size)))
        .toList();
  }

  @Override
  public Optional<List<float[]>> of(long first, int count) {
    if ((first + count) * outputs > answers.length) {
      return Optional.empty();
    }
    readIfDue();
    int from = (int) first * outputs;
    boolean complete =
        IntStream.range(from, from + count * outputs).allMatch(at -> Float.isFinite(answers[at]));
    return complete ? Optional.of(rows(from, count)) : Optional.empty();
  }

  private List<float[]> rows(int from, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Arrays.copyOfRange(answers, from + i * outputs, from + (i + 1) * outputs))
        .toList();
  }

  /** To be called during long work, because the exchange forgets. */
  public void readIfDue() {
    if (answers.length > 0 && nanoTime.getAsLong() - lastRead >= BETWEEN_READS) {
      for (Optional<MessageEnvelope> parcel = next(); parcel.isPresent(); parcel = next()) {
        keep(parcel.get());
      }
      lastRead = nanoTime.getAsLong();
    }
  }

  private Optional<MessageEnvelope> next() {
    return redis
        .query(() -> MessageEnvelope.receive(exchange, keys.predictions(), Duration.ZERO))
        .flatMap(p -> p);
  }

  private void keep(MessageEnvelope parcel) {
    FloatBuffer numbers = ByteBuffer.wrap(parcel.payload()).asFloatBuffer();
    if (parcel.message() instanceof HelperMessage.Predictions answered
        && numbers.remaining() == answered.range().count() * outputs
        && answered.range().first() * outputs + numbers.remaining() <= answers.length) {
      numbers.get(answers, answered.range().first() * outputs, numbers.remaining());
    }
  }

  private ExchangeArray kept() {
    return keys.finalParameters(parameterCount);
  }

  @Override
  public void close() {
    if (answers.length > 0) {
      redis.run(() -> exchange.delete(kept().keys().toArray(String[]::new)));
    }
  }
}
