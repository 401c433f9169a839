package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.node.service.Series;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

record FakeSeries(FakeBackend backend) implements Series {
  @Override
  public SeriesPage read(SeriesQuery query) {
    return backend.answer(query.toString(), Route.SERIES, SeriesPage.class);
  }

  @Override
  public void forEachValue(SeriesQuery query, Consumer<Value> action) {
    backend.record(query.toString());
    query.runIds().forEach(run -> action.accept(new Value(run, 7, 1.5, 0.25, -0.5)));
  }

  @Override
  public Map<String, MetricRange> ranges(String runId) {
    return Map.of();
  }

  @Override
  public void awaitRanges(Collection<String> runIds) {
    backend.record("await ranges " + runIds);
  }
}
