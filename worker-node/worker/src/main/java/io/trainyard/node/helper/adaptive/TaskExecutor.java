package io.trainyard.node.helper.adaptive;

import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.adaptive.TaskTrainer;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.store.cache.LinkMeter;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The helper's side of training without {@code --workers}. After a task it reports how its
 * parameters differ from the shared ones, and takes half of that back. It trains on while the
 * answer travels, which brings the changes of all workers. For a large step it reports only its
 * gradient, and waits for the answer. Only the training thread uses it.
 */
public final class TaskExecutor implements AutoCloseable {
  /**
   * So much of a reported change stays until the answer arrives, as a guess at the change of all
   * workers. With all of it, the next steps would undo noise that the shared parameters never get.
   */
  private static final float KEPT_FRACTION = 0.5f;

  /** A single long wait means that the owner was busy, and says nothing about the link. */
  private static final int MAX_WAIT_GROWTH = 2;

  private final PartDataset data;
  private final Network network;
  private final TaskTrainer trainer;
  private final int partSize;
  private final String workerId;
  private final WorkerExchange exchange;
  private final ExchangeKeys keys;
  private final LongSupplier nanoTime;
  private final Deque<LocalTask> tasks = new ArrayDeque<>();

  /**
   * The sum of the owner's deltas, which equals the replica in its {@link RecruitedHelper}. The
   * network differs from it by this helper's own steps, and by what quantization has not sent yet.
   */
  private final FloatArray replica;

  /** What quantization has not sent of the gradients; null in a run with local steps. */
  private @Nullable FloatArray gradient;

  /** The last message that was applied; null until the first reset. */
  private HelperMessage.@Nullable TrainTasks last;

  /** The reported delta, until the owner has answered it. */
  private @Nullable QuantizedDelta unanswered;

  /** A task that has ended before that answer. */
  private @Nullable Finished finished;

  private long reportedAt;
  private long lostNanos;
  private @Nullable Long lastTaskEndedAt;
  private @Nullable Double megabits;

  private record Finished(ShardMetrics metrics, Pace.Report report) {}

  public TaskExecutor(
      RunToHelp run,
      PartDataset data,
      int partSize,
      String workerId,
      WorkerExchange exchange,
      LongSupplier nanoTime) {
    this.data = data;
    this.network = data.networks().create(data.layout(), run.spec().hyperparameters());
    ItemParts parts = new ItemParts(data.items(), partSize);
    this.trainer = new TaskTrainer(network, data.store(), parts, new PhaseTimer(nanoTime));
    this.replica = FloatArray.allocate(network.liveState().parameters().length());
    this.partSize = partSize;
    this.workerId = workerId;
    this.exchange = exchange;
    this.keys = new ExchangeKeys(run.runId(), run.attempt());
    this.nanoTime = nanoTime;
  }

  public PartSchedule.Holding holding() {
    return data.store().holding();
  }

  /** The owner sends this only to a helper that it knows to have no task. */
  public void hold(HelperMessage.HoldParts request) {
    if (!canTrain()) {
      tasks.clear();
      data.store().hold(request.parts());
    }
  }

  /**
   * Applies the owner's delta and queues its tasks. After a lost or incomplete message it ignores
   * all others, so the owner times out and later resets this helper.
   */
  public void accept(HelperMessage.TrainTasks request, QuantizedDelta delta) {
    if (!isNext(request) || !delta.isCompleteFor(replica.length())) {
      return;
    }
    if (request.reset()) {
      reset(request);
    }
    measureLink(delta);
    last = request;
    apply(delta);
    if (tasks.isEmpty() && request.tasks().isEmpty()) {
      // The wait that follows is for data, and must not lengthen the rounds.
      lastTaskEndedAt = null;
    }
    tasks.addAll(request.tasks());
    data.store()
        .hold(Stream.concat(request.hold().parts().stream(), partsOfTasks()).distinct().toList());
    reportIfAllowed();
  }

  private boolean isNext(HelperMessage.TrainTasks request) {
    if (request.reset()) {
      return last == null || request.sequence() - last.sequence() > 0;
    }
    return last != null && request.sequence() == last.sequence() + 1;
  }

  private Stream<Integer> partsOfTasks() {
    return tasks.stream().flatMap(task -> task.spans().stream()).map(PartSpan::part);
  }

  private void reset(HelperMessage.TrainTasks request) {
    NetworkState live = network.liveState();
    live.parameters().clear();
    live.optimizerState().clear();
    // The moments are zero again, so the count of iterations restarts for Adam's bias correction.
    network.restore(new NetworkState(live.parameters(), live.optimizerState(), 0, 0));
    Optional.ofNullable(request.classWeights()).ifPresent(network::setClassWeights);
    replica.clear();
    if (request.gradients() && gradient == null) {
      gradient = FloatArray.allocate(replica.length());
    }
    Optional.ofNullable(gradient).ifPresent(FloatArray::clear);
    tasks.clear();
    unanswered = null;
    finished = null;
    lastTaskEndedAt = null;
  }

  /** Only an answer for which this helper has waited has a known time of arrival. */
  private void measureLink(QuantizedDelta answer) {
    megabits =
        unanswered != null && !canTrain()
            ? Double.valueOf(
                8e3
                    * (unanswered.bytes().length + answer.bytes().length)
                    / Math.max(1, nanoTime.getAsLong() - reportedAt))
            : exchange.link().map(LinkMeter::megabits).orElse(null);
  }

  private void apply(QuantizedDelta delta) {
    NetworkState live = network.liveState();
    delta.addTo(replica, 1);
    if (gradient == null) {
      delta.addTo(live.parameters(), 1);
    } else {
      live.parameters().set(replica);
    }
    if (unanswered != null && gradient == null) {
      // The quantization error stays in the network, and goes out with the next delta.
      unanswered.addTo(live.parameters(), -KEPT_FRACTION);
    }
    unanswered = null;
    network.restore(live);
  }

  public boolean canTrain() {
    return finished == null && !tasks.isEmpty();
  }

  /**
   * Trains the next task, and reports it unless the last report is still unanswered.
   *
   * @param stopped asked between steps; it may call {@link #accept}
   */
  public void trainNext(BooleanSupplier stopped) throws IOException {
    LocalTask task = tasks.element();
    long startedAt = nanoTime.getAsLong();
    long waitedNanos = lastTaskEndedAt == null ? 0 : startedAt - lastTaskEndedAt;
    // A task from before this helper has restarted may need parts that it no longer has.
    Optional<ShardMetrics> metrics =
        partsOfTasks().allMatch(holding().parts()::contains)
            ? train(task, stopped)
            : Optional.empty();
    if (metrics.isEmpty()) {
      tasks.clear();
      return;
    }
    tasks.remove();
    long endedAt = nanoTime.getAsLong();
    lastTaskEndedAt = endedAt;
    lostNanos = Math.min(waitedNanos, MAX_WAIT_GROWTH * (endedAt - startedAt + lostNanos));
    finished =
        new Finished(metrics.get(), new Pace.Report(task.items(), endedAt - startedAt, lostNanos));
    reportIfAllowed();
  }

  private Optional<ShardMetrics> train(LocalTask task, BooleanSupplier stopped) throws IOException {
    return gradient == null
        ? trainer.train(task, stopped)
        : trainer.addGradients(task, gradient, stopped);
  }

  private void reportIfAllowed() {
    if (finished == null || unanswered != null || last == null) {
      return;
    }
    NetworkState live = network.liveState();
    QuantizedDelta delta =
        gradient == null
            ? QuantizedDelta.between(replica, live.parameters(), last.bits())
            : QuantizedDelta.of(gradient, last.bits());
    HelperMessage result =
        new HelperMessage.TaskResult(
            workerId, last.sequence(), finished.metrics(), finished.report(), holding(), megabits);
    finished = null;
    reportedAt = nanoTime.getAsLong();
    unanswered = delta;
    new MessageEnvelope(result, delta.bytes()).send(exchange, keys.ownerInbox());
    if (gradient == null) {
      delta.addTo(live.parameters(), KEPT_FRACTION - 1);
      network.restore(live);
    } else {
      delta.addTo(gradient, -1);
    }
  }

  /** Predicts items with the final model. That overwrites the parameters, so no task can follow. */
  public void predict(HelperMessage.Predict request, BooleanSupplier stopped) throws IOException {
    tasks.clear();
    last = null;
    NetworkState live = network.liveState();
    if (!keys.finalParameters(request.epochs(), replica.length())
        .fetch(exchange, live.parameters()::put)) {
      return;
    }
    network.restore(live);
    PartDataset.Predictor predictor =
        data.predictor().map(factory -> factory.apply(network)).orElse(trainer::predict);
    for (int i = 0; i < request.ranges().size() && !stopped.getAsBoolean(); i++) {
      HelperMessage.ItemRange range = request.ranges().get(i);
      // The owner may not know yet that this helper has freed the part.
      if (data.predictor().isEmpty() && !holding().parts().contains(range.first() / partSize)) {
        continue;
      }
      float[] outputs = predictor.predict(range.first(), range.count());
      ByteBuffer bytes = ByteBuffer.allocate(outputs.length * Float.BYTES);
      bytes.asFloatBuffer().put(outputs);
      new MessageEnvelope(new HelperMessage.Predictions(request.epochs(), range), bytes.array())
          .send(exchange, keys.predictions());
    }
  }

  @Override
  public void close() {
    network.release();
    replica.release();
    Optional.ofNullable(gradient).ifPresent(FloatArray::release);
    data.close().run();
  }
}
