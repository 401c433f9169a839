package io.trainyard.client.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import okhttp3.MediaType;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okhttp3.sse.EventSource;
import okhttp3.sse.EventSourceListener;
import okhttp3.sse.EventSources;
import okio.Buffer;
import okio.ForwardingSource;
import okio.Okio;
import okio.Source;
import org.jspecify.annotations.Nullable;

/** Reads the server-sent events of one response on the calling thread. */
final class SseReader extends EventSourceListener {
  private static final int MAX_EVENT_BYTES = 8 * 1024 * 1024;
  private static final MediaType EVENT_STREAM = MediaType.get("text/event-stream");

  private final Receiver receiver;
  private long bytesSinceEvent;
  private boolean wanted = true;
  private @Nullable Throwable failure;

  @FunctionalInterface
  interface Receiver {
    /**
     * Returns whether more events are wanted.
     *
     * @param id the latest event id of this response; null if it has had none
     */
    boolean receive(@Nullable String id, StreamEvent event);
  }

  SseReader(Receiver receiver) {
    this.receiver = receiver;
  }

  /**
   * Returns when the receiver wants no more events. An incomplete last event is dropped.
   *
   * @throws IOException if the response ends, breaks, or sends nothing for the given time
   */
  void read(Response response, Duration stallTimeout) throws IOException {
    Source body = response.body().source();
    body.timeout().timeout(stallTimeout.toMillis(), TimeUnit.MILLISECONDS);
    ResponseBody limited = ResponseBody.create(Okio.buffer(new Limited(body)), EVENT_STREAM, -1);
    EventSources.processResponse(response.newBuilder().body(limited).build(), this);
    if (failure instanceof InterruptedIOException) {
      throw new IOException("no data arrived for " + stallTimeout.toSeconds() + " s", failure);
    }
    if (failure instanceof IOException broken) {
      throw broken;
    }
    if (failure instanceof RuntimeException ofReceiver) {
      throw ofReceiver;
    }
  }

  @Override
  public void onEvent(EventSource source, @Nullable String id, @Nullable String name, String data) {
    bytesSinceEvent = 0;
    wanted = receiver.receive(id, parse(name == null ? "message" : name, data));
    if (!wanted) {
      source.cancel();
    }
  }

  @Override
  public void onFailure(EventSource source, @Nullable Throwable why, @Nullable Response response) {
    // OkHttp also reports the end that the receiver has asked for as a failure.
    failure = wanted ? why : null;
  }

  private static StreamEvent parse(String name, String data) {
    byte[] json = data.getBytes(UTF_8);
    try {
      return switch (name) {
        case "message" -> new StreamEvent.Log(Json.read(json, LogLine.class));
        case "metric" -> new StreamEvent.Point(Json.read(json, Metric.class));
        case "state" -> new StreamEvent.Change(Json.read(json, RunChange.class));
        case "result" -> result(json);
        case "gap" -> new StreamEvent.Gap(data);
        case "reset" -> new StreamEvent.Reset(data);
        case "end" -> new StreamEvent.End(data);
        default -> new StreamEvent.Unknown(name, data);
      };
    } catch (IOException e) {
      return new StreamEvent.Unknown(name, data);
    }
  }

  private static StreamEvent result(byte[] json) throws IOException {
    String runId = Json.tree(json).path("runId").asText();
    return new StreamEvent.Result(runId, Json.read(json, RunResult.class));
  }

  /** OkHttp would collect an endless event in memory, and cannot handle an end within a line. */
  private final class Limited extends ForwardingSource {
    Limited(Source body) {
      super(body);
    }

    @Override
    public long read(Buffer into, long maxBytes) throws IOException {
      if (bytesSinceEvent > MAX_EVENT_BYTES) {
        throw new IOException(
            "an event of the stream is longer than " + MAX_EVENT_BYTES + " bytes");
      }
      long read = super.read(into, maxBytes);
      if (read < 0) {
        throw new EOFException("the server ended it");
      }
      bytesSinceEvent += read;
      return read;
    }
  }
}
