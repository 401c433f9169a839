package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.MappingIterator;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.config.Role;
import io.trainyard.node.service.MetricSource;
import io.trainyard.node.testing.SampleRecords;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class RunMetricsRouteTest {
  private static final String PATH = "/api/v1/runs/r/metrics";

  /** About 23 MB of JSON, which is more than all buffers between server and client. */
  private static final int MANY = 100_000;

  @TempDir private Path home;
  private TestWebServer node;

  @BeforeEach
  void start() {
    node = new TestWebServer(home, Role.MASTER);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Identifies the metrics of an ended run. */
  private @Nullable String version;

  private void serve(Consumer<Consumer<Metric>> reader) {
    node.fakeBackend.metrics = new MetricSource("r", 3, version, null, reader);
  }

  private static Metric point(long number) {
    return SampleRecords.iteration(
        "r", 1, number, "worker-1", 1, 1, number, MANY, 0.5, 900, Instant.EPOCH);
  }

  private HttpResponse<InputStream> open() throws Exception {
    return node.client.send(node.request(PATH).build(), BodyHandlers.ofInputStream());
  }

  @Test
  void answersWithAllMetricsOrWithASelection() throws Exception {
    byte[] golden = Golden.answer(Route.RUN_METRICS).orElseThrow();

    assertThat(Json.tree(node.get(PATH).body().getBytes(java.nio.charset.StandardCharsets.UTF_8)))
        .isEqualTo(Json.tree(golden));
    assertThat(node.get(PATH + "?pretty").body().lines()).hasSizeGreaterThan(5);
    assertThat(node.get(PATH + "?points=500").statusCode()).isEqualTo(200);
    assertThat(node.receivedRequests()).containsExactly("metrics r", "metrics r", "metrics r 500");
  }

  @Test
  void readsNothingIfTheClientHasTheMetricsOfAnEndedRun() throws Exception {
    version = "1";
    serve(action -> action.accept(point(1)));
    String tag = node.get(PATH).headers().firstValue("ETag").orElseThrow();
    serve(action -> {
      throw new AssertionError("read");
    });

    HttpResponse<String> unchanged =
        node.client.send(
            node.request(PATH).header("If-None-Match", tag).build(), BodyHandlers.ofString());

    assertThat(unchanged.statusCode()).isEqualTo(304);
    assertThat(unchanged.body()).isEmpty();
    assertThat(unchanged.headers().firstValue("ETag")).contains(tag);
  }

  @Test
  void csvHasALineForEachMetricAndItsOwnTag() throws Exception {
    version = "1";
    serve(action -> {
      action.accept(point(1));
      action.accept(
          new Metric.Epoch("r", 1, 2, "=w", 1, 1, 1, 0.4, 0.6, null, 2, 800, Instant.EPOCH, 12.5));
    });
    String jsonTag = node.get(PATH).headers().firstValue("ETag").orElseThrow();

    HttpResponse<String> csv =
        node.send(node.request(PATH).header("Accept", "text/csv").header("If-None-Match", jsonTag));

    assertThat(csv.headers().firstValue("Content-Type")).contains("text/csv; charset=utf-8");
    assertThat(csv.body().lines())
        .containsExactly(
            "type,attempt,workerId,epoch,iteration,at,loss,accuracy,trainLoss,validationLoss,validationAccuracy,validationError,seconds,imagesPerSecond,learningRate,name,value",
            "iteration,1,worker-1,1,1,1970-01-01T00:00:00Z,0.5,,,,,,,900.0,,,",
            "epoch,1,'=w,1,1,1970-01-01T00:00:00Z,,,0.4,0.6,,12.5,2.0,800.0,,,");
  }

  @Test
  void anErrorHasNoTag() throws Exception {
    version = "1";
    serve(action -> {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test");
    });

    HttpResponse<String> error = node.get(PATH);

    assertThat(error.statusCode()).isEqualTo(503);
    assertThat(error.headers().firstValue("ETag")).isEmpty();
    assertThat(error.headers().firstValue("Content-Encoding")).isEmpty();
  }

  @Test
  void hasNoTagWhileMoreMetricsMayFollow() throws Exception {
    serve(action -> action.accept(point(1)));

    assertThat(node.get(PATH).headers().firstValue("ETag")).isEmpty();
  }

  @Test
  void rejectsAnInvalidNumberOfPoints() throws Exception {
    assertThat(TestWebServer.problem(node.get(PATH + "?points=3")).detail())
        .isEqualTo("points must be a whole number from 10 to 10000, not \"3\".");
  }

  @Test
  void readsNoFasterThanTheClient() throws Exception {
    CompletableFuture<Boolean> allRead = new CompletableFuture<>();
    serve(action -> {
      for (int i = 1; i <= MANY; i++) {
        action.accept(point(i));
      }
      allRead.complete(true);
    });

    try (InputStream body = open().body()) {
      MappingIterator<Metric> metrics = Json.elements(body, "metrics", Metric.class);
      assertThat(metrics.nextValue()).isEqualTo(point(1));
      assertThatThrownBy(() -> allRead.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      for (int i = 2; i <= MANY; i++) {
        assertThat(metrics.nextValue().sequence()).isEqualTo(i);
      }
      assertThat(metrics.hasNextValue()).isFalse();
    }
  }

  @Test
  void breaksOffIfTheRestCannotBeRead() throws Exception {
    serve(action -> {
      for (int i = 1; i <= 5_000; i++) {
        action.accept(point(i));
      }
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test");
    });

    try (InputStream body = open().body()) {
      assertThatThrownBy(body::readAllBytes).isInstanceOf(IOException.class);
    }
  }

  @Test
  void answersWithTheProblemIfNothingCanBeRead() throws Exception {
    serve(action -> {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "test");
    });

    assertThat(TestWebServer.problem(node.get(PATH)).code())
        .isEqualTo(ErrorCode.CASSANDRA_UNAVAILABLE);
  }
}
