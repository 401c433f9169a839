package io.trainyard.node.helper;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.codec.Json;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between the owner of an attempt and its helpers. The JSON names are part of the
 * protocol; see {@code ExchangeKeys.FORMAT}.
 *
 * <ol>
 *   <li>An idle worker repeats {@link Available}. The owner replies with {@link LoadDataset} in a
 *       run with {@code --workers}, and otherwise with {@link HoldParts}. The worker's offers then
 *       say that it is ready.
 *   <li>In each round, the owner sends {@link TrainFixedShard} and receives {@link
 *       FixedShardResult}, or sends {@link TrainTasks} and receives {@link TaskResult}.
 *   <li>After the last epoch, the owner may send {@link Predict} and receive {@link Predictions}.
 *   <li>The owner ends the help with {@link UnloadDataset}, or the helper with {@link Left}.
 * </ol>
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = HelperMessage.Available.class, name = "available"),
  @JsonSubTypes.Type(value = HelperMessage.Left.class, name = "left"),
  @JsonSubTypes.Type(value = HelperMessage.FixedShardResult.class, name = "learned"),
  @JsonSubTypes.Type(value = HelperMessage.LoadDataset.class, name = "prepare"),
  @JsonSubTypes.Type(value = HelperMessage.TrainFixedShard.class, name = "learn"),
  @JsonSubTypes.Type(value = HelperMessage.HoldParts.class, name = "hold"),
  @JsonSubTypes.Type(value = HelperMessage.TrainTasks.class, name = "tasks"),
  @JsonSubTypes.Type(value = HelperMessage.TaskResult.class, name = "result"),
  @JsonSubTypes.Type(value = HelperMessage.Predict.class, name = "answer"),
  @JsonSubTypes.Type(value = HelperMessage.Predictions.class, name = "answered"),
  @JsonSubTypes.Type(value = HelperMessage.UnloadDataset.class, name = "rest"),
})
public sealed interface HelperMessage {
  default byte[] encode() {
    return Json.bytes(this);
  }

  static HelperMessage decode(byte[] json) {
    try {
      return Json.read(json, HelperMessage.class);
    } catch (IOException e) {
      throw new UncheckedIOException("an invalid message", e);
    }
  }

  /**
   * An idle worker offers its help, about once a second.
   *
   * @param ready whether it has loaded or opened the dataset
   * @param holding the parts that it has after a {@link HoldParts}
   */
  record Available(String worker, boolean ready, PartSchedule.Holding holding)
      implements HelperMessage {}

  /** A helper stops helping, for example because it has got a run of its own or shuts down. */
  record Left(String worker) implements HelperMessage {}

  /**
   * A helper has trained its shard, and has stored the result under {@link ExchangeKeys#result}.
   */
  record FixedShardResult(
      String worker,
      @JsonProperty("round") long roundNumber,
      @JsonProperty("share") int shard,
      ShardMetrics metrics)
      implements HelperMessage {}

  /**
   * The owner accepts an offer, and the helper should load the dataset.
   *
   * @param shuffleWindow see {@link BatchingConfig#shuffleWindow}
   */
  record LoadDataset(@JsonProperty("window") int shuffleWindow) implements HelperMessage {}

  /**
   * The helper should train a shard, starting from the network that the owner has stored for this
   * round.
   *
   * @param roundNumber counts the rounds of the attempt
   * @param iteration the iterations that the network has been trained for, over all epochs
   */
  record TrainFixedShard(
      @JsonProperty("number") long roundNumber,
      Round round,
      @JsonProperty("share") int shard,
      int iteration)
      implements HelperMessage {}

  /**
   * The helper should fetch these parts in this order, and free all others.
   *
   * @param parts the parts of the test split are numbered after those of the training split
   */
  record HoldParts(int partSize, List<Integer> parts) implements HelperMessage {}

  /**
   * The helper should add the payload, a {@code QuantizedDelta}, to its copy of the shared
   * parameters, and queue the tasks. It may then send one {@link TaskResult}.
   *
   * @param sequence counts these messages to one helper, so that a lost one is noticed
   * @param reset whether the delta is relative to zero instead of the previous message
   * @param classWeights the weights of the loss, if this is a reset and the run has any
   * @param bits those of the result's delta
   * @param gradients whether the result is the gradient of the task, without any step
   */
  @SuppressWarnings("ArrayRecordComponent")
  record TrainTasks(
      long sequence,
      boolean reset,
      float @Nullable [] classWeights,
      List<LocalTask> tasks,
      HoldParts hold,
      int bits,
      boolean gradients)
      implements HelperMessage {}

  /**
   * A helper has trained its oldest task. The payload is the {@code QuantizedDelta} by which its
   * parameters differ from its copy of the shared ones, or its gradient.
   *
   * @param sequence that of the last {@link TrainTasks} that it has received
   * @param megabits the speed of its link, if it is known
   */
  record TaskResult(
      String worker,
      long sequence,
      ShardMetrics metrics,
      Pace.Report report,
      PartSchedule.Holding holding,
      @Nullable Double megabits)
      implements HelperMessage {}

  /**
   * The helper should predict these items in this order, with {@link ExchangeKeys#finalParameters}.
   *
   * @param epochs tells the requests of a run apart, whose user has added epochs after the first
   */
  record Predict(int epochs, List<ItemRange> ranges) implements HelperMessage {}

  /** The payload holds the model's outputs for one range of a {@link Predict}. */
  record Predictions(int epochs, ItemRange range) implements HelperMessage {}

  /** A range of consecutive items, in their stored order. */
  record ItemRange(int first, int count) {}

  /** The owner has no more shards for this helper, which should free the dataset. */
  record UnloadDataset() implements HelperMessage {}
}
