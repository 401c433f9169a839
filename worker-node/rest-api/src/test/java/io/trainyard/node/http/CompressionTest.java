package io.trainyard.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.node.config.Role;
import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init")
class CompressionTest {
  private static final String LOGS = "/api/v1/runs/r/logs";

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

  private LogHistory serveLines(int count) {
    LogLine line = new LogLine("master", "r", 1, 1, "INFO", "a", "the same line", Instant.EPOCH);
    LogHistory history = new LogHistory("r", Collections.nCopies(count, line), true);
    node.fakeBackend.otherAnswer = () -> history;
    return history;
  }

  private HttpResponse<byte[]> get(String path, String header, String value) throws Exception {
    return node.client.send(
        node.request(path).header(header, value).build(), BodyHandlers.ofByteArray());
  }

  private static byte[] decompress(HttpResponse<byte[]> response) throws Exception {
    assertThat(response.headers().firstValue("Content-Encoding")).contains("gzip");
    try (GZIPInputStream body = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
      return body.readAllBytes();
    }
  }

  @Test
  void largeJsonIsCompressedForClientsThatAcceptIt() throws Exception {
    LogHistory history = serveLines(1_000);

    HttpResponse<byte[]> response = get(LOGS, "Accept-Encoding", "gzip, deflate, br");

    assertThat(response.body()).hasSizeLessThan(5_000);
    assertThat(Json.read(decompress(response), LogHistory.class)).isEqualTo(history);
    assertThat(node.get(LOGS).headers().firstValue("Content-Encoding")).isEmpty();
    assertThat(Json.read(node.get(LOGS).body().getBytes(UTF_8), LogHistory.class))
        .isEqualTo(history);
  }

  @Test
  void metricsAreCompressedWhileTheyAreSent() throws Exception {
    String path = "/api/v1/runs/r/metrics";

    assertThat(new String(decompress(get(path, "Accept-Encoding", "gzip")), UTF_8))
        .isEqualTo(node.get(path).body());
  }

  @Test
  void smallJsonIsNotCompressed() throws Exception {
    serveLines(1);

    assertThat(get(LOGS, "Accept-Encoding", "gzip").headers().firstValue("Content-Encoding"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip | true",
        "deflate, GZIP;q=0.5 | true",
        "gzip; q=1.0 | true",
        "gzip;q=0 | false",
        "gzip;q=0.00 | false",
        "identity | false",
        "br | false"
      })
  void readsWhatTheClientAccepts(String header, boolean gzip) {
    assertThat(ResponseOptions.acceptsGzip(header)).isEqualTo(gzip);
    assertThat(ResponseOptions.acceptsGzip(null)).isFalse();
  }

  @Test
  void anUnchangedAnswerIsNotSentAgain() throws Exception {
    serveLines(3);
    String tag = node.get(LOGS).headers().firstValue("ETag").orElseThrow();

    HttpResponse<byte[]> unchanged = get(LOGS, "If-None-Match", "\"other\", " + tag);
    serveLines(4);
    HttpResponse<byte[]> changed = get(LOGS, "If-None-Match", tag);

    assertThat(unchanged.statusCode()).isEqualTo(304);
    assertThat(unchanged.body()).isEmpty();
    assertThat(unchanged.headers().firstValue("ETag")).contains(tag);
    assertThat(changed.statusCode()).isEqualTo(200);
    assertThat(changed.body()).isNotEmpty();
  }

  @Test
  void anUnchangedModelIsNotDownloadedAgain() throws Exception {
    String path = "/api/v1/models/m/content";
    String tag = node.get(path).headers().firstValue("ETag").orElseThrow();

    assertThat(get(path, "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(get(path, "If-None-Match", "\"other\"").statusCode()).isEqualTo(200);
  }

  @Test
  void anUnchangedModelIsNotConvertedAgain() throws Exception {
    String path = "/api/v1/models/m/onnx";
    String tag = node.get(path).headers().firstValue("ETag").orElseThrow();

    assertThat(get(path, "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(node.receivedRequests().stream().filter(r -> r.startsWith("onnx"))).hasSize(1);
  }
}
