package io.trainyard.node.helper;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.TrainingAnswers;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.parallel.QuantizedChange;
import io.trainyard.engine.train.parallel.SharePlanner.Pace;
import io.trainyard.store.cache.WorkerExchange;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Lets helpers answer the training items of the assessment, while the owner tests the model. They
 * begin with the last items and the owner with the first, so it never waits. For the training
 * thread.
 */
public final class HelperAnswers implements TrainingAnswers, AutoCloseable {
  private static final int PIECE = 1024;

  /** 8 MB. */
  private static final long MOST_NUMBERS = 2_000_000;

  /** An owner that is far from Redis would lose more by asking than it gains. */
  private static final long BETWEEN_READS = Duration.ofMillis(100).toNanos();

  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final TrainingJob job;
  private final ExchangeBackoff redis;
  private final LongSupplier nanoTime;
  private final int outputs;

  /** NaN where an answer is missing. */
  private float[] answers = new float[0];

  private long lastRead;

  public HelperAnswers(
      WorkerExchange exchange, ExchangeKeys keys, TrainingJob job, LongSupplier nanoTime) {
    this.exchange = exchange;
    this.keys = keys;
    this.job = job;
    this.redis = new ExchangeBackoff(keys.runId(), nanoTime);
    this.nanoTime = nanoTime;
    this.outputs = job.layout().target().outputs();
  }

  /** Asks those helpers whose link carries the network and the answers in time. */
  void ask(Pace owner, List<Pace> helpers, FloatArray parameters, int epochs) {
    int items = Assessor.learnedItems(job, epochs);
    List<Pace> asked = helpers.stream().filter(helper -> pays(owner, helper, items)).toList();
    // Trees are the better work for helpers, and fine-tuning needs embeddings instead of answers.
    if (asked.isEmpty()
        || (long) items * outputs > MOST_NUMBERS
        || job.hyperparameters().trees()
        || job.hyperparameters().fineTunes()) {
      return;
    }
    answers = new float[items * outputs];
    Arrays.fill(answers, Float.NaN);
    lastRead = nanoTime.getAsLong() - BETWEEN_READS;
    redis.run(() -> kept().store(exchange, parameters::get));
    for (int turn = 0; turn < asked.size(); turn++) {
      String list = keys.helper(asked.get(turn).worker());
      byte[] message = new HelperMessage.Answer(pieces(items, turn, asked.size())).encode();
      redis.run(() -> exchange.push(list, message));
    }
  }

  /** Answering a batch takes a third of the time of learning it. */
  private boolean pays(Pace owner, Pace helper, int items) {
    int parameters = Math.toIntExact(job.layout().parameters());
    double bytes = Float.BYTES * (parameters + (double) items * outputs);
    double transfer = helper.delay() * bytes / (2.0 * QuantizedChange.bytesFor(parameters));
    return transfer < owner.step() / 3 * items / job.hyperparameters().batchSize();
  }

  private static List<HelperMessage.Items> pieces(int items, int turn, int helpers) {
    return IntStream.iterate((items - 1) / PIECE - turn, at -> at >= 0, at -> at - helpers)
        .mapToObj(at -> new HelperMessage.Items(at * PIECE, Math.min(PIECE, items - at * PIECE)))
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

  private void readIfDue() {
    if (nanoTime.getAsLong() - lastRead >= BETWEEN_READS) {
      for (Optional<Parcel> parcel = next(); parcel.isPresent(); parcel = next()) {
        keep(parcel.get());
      }
      lastRead = nanoTime.getAsLong();
    }
  }

  private Optional<Parcel> next() {
    return redis.ask(() -> Parcel.receive(exchange, keys.answers(), Duration.ZERO)).flatMap(p -> p);
  }

  private void keep(Parcel parcel) {
    FloatBuffer numbers = ByteBuffer.wrap(parcel.payload()).asFloatBuffer();
    if (parcel.message() instanceof HelperMessage.Answered answered
        && numbers.remaining() == answered.piece().count() * outputs
        && answered.piece().first() * outputs + numbers.remaining() <= answers.length) {
      numbers.get(answers, answered.piece().first() * outputs, numbers.remaining());
    }
  }

  private StoredArray kept() {
    return keys.keptParameters(Math.toIntExact(job.layout().parameters()));
  }

  @Override
  public void close() {
    if (answers.length > 0) {
      redis.run(() -> exchange.delete(kept().keys().toArray(String[]::new)));
    }
  }
}
