package io.trainyard.node.helper;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.codec.Json;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** What the owner of an attempt and its helpers tell each other. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = HelperMessage.Available.class, name = "available"),
  @JsonSubTypes.Type(value = HelperMessage.Left.class, name = "left"),
  @JsonSubTypes.Type(value = HelperMessage.FixedShardResult.class, name = "learned"),
  @JsonSubTypes.Type(value = HelperMessage.LoadDataset.class, name = "prepare"),
  @JsonSubTypes.Type(value = HelperMessage.TrainFixedShard.class, name = "learn"),
  @JsonSubTypes.Type(value = HelperMessage.TrainAdaptiveShard.class, name = "learn-onward"),
  @JsonSubTypes.Type(value = HelperMessage.AdaptiveShardResult.class, name = "changed"),
  @JsonSubTypes.Type(value = HelperMessage.Predict.class, name = "answer"),
  @JsonSubTypes.Type(value = HelperMessage.Predictions.class, name = "answered"),
  @JsonSubTypes.Type(value = HelperMessage.UnloadDataset.class, name = "rest"),
})
sealed interface HelperMessage {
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
   * A free worker offers its help, about once a second.
   *
   * @param ready whether it has loaded the dataset
   */
  record Available(String worker, boolean ready) implements HelperMessage {}

  /** A helper has got a run of its own or shuts down. */
  record Left(String worker) implements HelperMessage {}

  /** A helper has learned a share and stored the network's parameters. */
  record FixedShardResult(
      String worker,
      @JsonProperty("round") long roundNumber,
      @JsonProperty("share") int shard,
      ShardMetrics metrics)
      implements HelperMessage {}

  /**
   * The owner needs this helper, which should load the dataset.
   *
   * @param window see {@link BatchingConfig#shuffleWindow}
   */
  record LoadDataset(@JsonProperty("window") int shuffleWindow) implements HelperMessage {}

  /**
   * A share to learn, from the network that the owner has stored for this round.
   *
   * @param number counts the attempt's rounds
   * @param iteration the iterations that the network has learned, over all epochs
   */
  record TrainFixedShard(
      @JsonProperty("number") long roundNumber,
      Round round,
      @JsonProperty("share") int shard,
      int iteration)
      implements HelperMessage {}

  /**
   * A share to learn after the change of the owner's parameters that comes with this message.
   *
   * @param number counts the messages of this kind to one helper
   * @param fresh whether the change starts from zero, and not from the message before
   */
  record TrainAdaptiveShard(
      @JsonProperty("number") long sequence,
      @JsonProperty("fresh") boolean reset,
      Round round,
      @JsonProperty("share") int shard)
      implements HelperMessage {}

  /**
   * Answers {@link TrainAdaptiveShard}, and comes with the change that the share has made.
   *
   * @param nanos how long the learning took
   */
  record AdaptiveShardResult(
      String worker,
      @JsonProperty("number") long sequence,
      ShardMetrics metrics,
      @JsonProperty("nanos") long trainingNanos)
      implements HelperMessage {}

  /** The helper should answer these items with the model, in this order. */
  record Predict(@JsonProperty("pieces") List<ItemRange> ranges) implements HelperMessage {}

  /** Comes with the outputs for one piece of {@link Predict}. */
  record Predictions(@JsonProperty("piece") ItemRange range) implements HelperMessage {}

  /** Consecutive items, in the order in which they are stored. */
  record ItemRange(int first, int count) {}

  /** The owner has no further share for this helper, which should free the dataset. */
  record UnloadDataset() implements HelperMessage {}
}
