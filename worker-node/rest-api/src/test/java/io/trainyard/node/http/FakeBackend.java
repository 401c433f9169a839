package io.trainyard.node.http;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.node.service.MetricSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests to the fake services and answers with the golden examples, unless a test
 * sets another answer.
 */
final class FakeBackend {
  final List<String> requests = new CopyOnWriteArrayList<>();
  volatile @Nullable Supplier<Object> otherAnswer;

  /** The metrics of every run, instead of the golden example. */
  volatile @Nullable MetricSource metrics;

  <T> T answer(String request, Route route, Class<T> type) {
    requests.add(request);
    Supplier<Object> other = otherAnswer;
    return other == null ? golden(route, type) : type.cast(other.get());
  }

  void record(String request) {
    requests.add(request);
    Supplier<Object> other = otherAnswer;
    if (other != null) {
      var _ = other.get();
    }
  }

  static <T> T golden(Route route, Class<T> type) {
    try {
      return Json.read(Golden.answer(route).orElseThrow(), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
