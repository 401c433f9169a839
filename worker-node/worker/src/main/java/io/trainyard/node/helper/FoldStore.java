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
 * Stores fold jobs and their results in Redis. Each consists of the arrays of a {@link FoldState}
 * and a small JSON header. The header is written last, so a reader that finds it also finds the
 * arrays, unless they were evicted. The methods throw an {@code ExchangeException} if Redis does
 * not respond.
 */
record FoldStore(WorkerExchange exchange, ExchangeKeys keys) {
  private static final String START = ":start:";
  private static final String END = ":end:";
  private static final int ARRAY_COUNT = 4;

  /** A {@link FoldState} with only the lengths of its arrays. */
  record StateHeader(FoldProgress progress, List<Integer> lengths) {}

  record JobHeader(
      int fold, @JsonProperty("stretch") FoldJob.Segment segment, @Nullable StateHeader start) {}

  record ResultHeader(FoldResult.Report report, @Nullable StateHeader end) {}

  /** Returns the name under which the job is posted and claimed. */
  String nameOf(FoldJob job) {
    return keys.foldJob(job.name());
  }

  void putJob(FoldJob job) {
    String key = nameOf(job) + START;
    exchange.put(
        key, Json.bytes(new JobHeader(job.fold(), job.segment(), putState(key, job.start()))));
  }

  /** Returns empty if the job has expired, or Redis has evicted a part of it. */
  Optional<FoldJob> job(String name) {
    return header(name + START, JobHeader.class)
        .flatMap(header ->
            header.start() == null
                ? Optional.of(new FoldJob(header.fold(), header.segment(), null))
                : readState(name + START, header.start())
                    .map(start -> new FoldJob(header.fold(), header.segment(), start)));
  }

  void putResult(String name, FoldResult result) {
    String key = name + END;
    exchange.put(key, Json.bytes(new ResultHeader(result.report(), putState(key, result.end()))));
  }

  Optional<FoldResult> result(String name) {
    return header(name + END, ResultHeader.class)
        .flatMap(header ->
            header.end() == null
                ? Optional.of(new FoldResult(header.report(), null))
                : readState(name + END, header.end())
                    .map(end -> new FoldResult(header.report(), end)));
  }

  Optional<String> workerOf(String name) {
    return header(name + END, ResultHeader.class).map(header -> header.report().worker());
  }

  /**
   * Deletes a job and its result, which would otherwise push cached chunks of datasets out of
   * Redis.
   */
  void delete(String name) {
    exchange.delete(
        Stream.of(name + START, name + END).flatMap(FoldStore::keysOf).toArray(String[]::new));
  }

  private static Stream<String> keysOf(String key) {
    int maxLength = (int) FoldTrainer.MAX_PARAMETERS;
    Stream<String> pieces =
        IntStream.range(0, ARRAY_COUNT)
            .boxed()
            .flatMap(index -> array(key, index, maxLength).possibleKeys());
    return Stream.concat(Stream.of(key), pieces);
  }

  private @Nullable StateHeader putState(String key, @Nullable FoldState state) {
    if (state == null) {
      return null;
    }
    List<FloatArray> arrays =
        List.of(
            state.parameters(),
            state.optimizerState(),
            state.bestParameters(),
            state.predictions());
    for (int i = 0; i < ARRAY_COUNT; i++) {
      array(key, i, arrays.get(i).length()).store(exchange, arrays.get(i)::get);
    }
    return new StateHeader(state.progress(), arrays.stream().map(FloatArray::length).toList());
  }

  private Optional<FoldState> readState(String key, StateHeader stateHeader) {
    List<FloatArray> arrays = stateHeader.lengths().stream().map(FloatArray::allocate).toList();
    for (int i = 0; i < ARRAY_COUNT; i++) {
      if (!array(key, i, arrays.get(i).length()).fetch(exchange, arrays.get(i)::put)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new FoldState(
            stateHeader.progress(), arrays.get(0), arrays.get(1), arrays.get(2), arrays.get(3)));
  }

  private static ExchangeArray array(String key, int index, int length) {
    return new ExchangeArray(key + index + ":", length);
  }

  private <T> Optional<T> header(String key, Class<T> type) {
    Optional<byte[]> json = exchange.get(key);
    try {
      return json.isEmpty() ? Optional.empty() : Optional.of(Json.read(json.get(), type));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
