package io.trainyard.node.helper;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.trainyard.contract.codec.Json;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldProgress;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldState;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of folds and their results in the exchange. Each is a small head, which is stored last,
 * and the arrays of a fold. The methods throw an ExchangeException if Redis does not answer.
 */
record FoldStore(WorkerExchange exchange, ExchangeKeys keys) {
  private static final String START = ":start:";
  private static final String END = ":end:";
  private static final int ARRAYS = 4;

  /** A state without its arrays. */
  record Shape(FoldProgress progress, List<Integer> lengths) {}

  /** {@code stretch} is the key in the JSON that other workers read. */
  record JobHead(
      int fold, @JsonProperty("stretch") FoldJob.Segment segment, @Nullable Shape start) {}

  record ResultHead(FoldResult.Report report, @Nullable Shape end) {}

  /** The name under which the job is posted and claimed. */
  String nameOf(FoldJob job) {
    return keys.foldJob(job.name());
  }

  void putJob(FoldJob job) {
    String key = nameOf(job) + START;
    exchange.put(key, Json.bytes(new JobHead(job.fold(), job.segment(), put(key, job.start()))));
  }

  /** Empty if it has expired, or Redis has evicted a part of it. */
  Optional<FoldJob> job(String name) {
    return head(name + START, JobHead.class)
        .flatMap(
            head ->
                head.start() == null
                    ? Optional.of(new FoldJob(head.fold(), head.segment(), null))
                    : state(name + START, head.start())
                        .map(start -> new FoldJob(head.fold(), head.segment(), start)));
  }

  void putResult(String name, FoldResult result) {
    String key = name + END;
    exchange.put(key, Json.bytes(new ResultHead(result.report(), put(key, result.end()))));
  }

  Optional<FoldResult> result(String name) {
    return head(name + END, ResultHead.class)
        .flatMap(
            head ->
                head.end() == null
                    ? Optional.of(new FoldResult(head.report(), null))
                    : state(name + END, head.end()).map(end -> new FoldResult(head.report(), end)));
  }

  Optional<String> workerOf(String name) {
    return head(name + END, ResultHead.class).map(head -> head.report().worker());
  }

  /** Deletes a job and its result, which would push the chunks of datasets out of Redis. */
  void delete(String name) {
    exchange.delete(
        Stream.of(name + START, name + END).flatMap(FoldStore::keysOf).toArray(String[]::new));
  }

  private static Stream<String> keysOf(String key) {
    int longest = (int) FoldTrainer.MAX_PARAMETERS;
    Stream<String> pieces =
        IntStream.range(0, ARRAYS)
            .boxed()
            .flatMap(index -> array(key, index, longest).possibleKeys());
    return Stream.concat(Stream.of(key), pieces);
  }

  private @Nullable Shape put(String key, @Nullable FoldState state) {
    if (state == null) {
      return null;
    }
    List<FloatArray> arrays =
        List.of(
            state.parameters(),
            state.optimizerState(),
            state.bestParameters(),
            state.predictions());
    for (int i = 0; i < ARRAYS; i++) {
      array(key, i, arrays.get(i).length()).store(exchange, arrays.get(i)::get);
    }
    return new Shape(state.progress(), arrays.stream().map(FloatArray::length).toList());
  }

  private Optional<FoldState> state(String key, Shape shape) {
    List<FloatArray> arrays = shape.lengths().stream().map(FloatArray::allocate).toList();
    for (int i = 0; i < ARRAYS; i++) {
      if (!array(key, i, arrays.get(i).length()).fetch(exchange, arrays.get(i)::put)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new FoldState(
            shape.progress(), arrays.get(0), arrays.get(1), arrays.get(2), arrays.get(3)));
  }

  private static ExchangeArray array(String key, int index, int length) {
    return new ExchangeArray(key + index + ":", length);
  }

  private <T> Optional<T> head(String key, Class<T> type) {
    Optional<byte[]> json = exchange.get(key);
    try {
      return json.isEmpty() ? Optional.empty() : Optional.of(Json.read(json.get(), type));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
