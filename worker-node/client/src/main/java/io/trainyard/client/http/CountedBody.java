package io.trainyard.client.http;

import io.trainyard.client.TransferProgress;
import java.io.IOException;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.Buffer;
import okio.BufferedSink;
import okio.ForwardingSink;
import okio.Okio;
import okio.Sink;
import org.jspecify.annotations.Nullable;

/** A request body that reports how many of its bytes have been sent. */
final class CountedBody extends RequestBody {
  private final RequestBody body;
  private final long estimatedBytes;
  private final TransferProgress progress;

  /**
   * @param estimatedBytes used if the body does not know its length
   */
  CountedBody(RequestBody body, long estimatedBytes, TransferProgress progress) {
    this.body = body;
    this.estimatedBytes = estimatedBytes;
    this.progress = progress;
  }

  @Override
  public @Nullable MediaType contentType() {
    return body.contentType();
  }

  @Override
  public long contentLength() throws IOException {
    return body.contentLength();
  }

  @Override
  public void writeTo(BufferedSink connection) throws IOException {
    Counter counter = new Counter(connection, Math.max(contentLength(), estimatedBytes));
    BufferedSink counted = Okio.buffer(counter);
    body.writeTo(counted);
    counted.flush();
    progress.moved(counter.sent, counter.sent);
  }

  private final class Counter extends ForwardingSink {
    private final long expected;
    private long sent;

    Counter(Sink connection, long expected) {
      super(connection);
      this.expected = expected;
    }

    @Override
    public void write(Buffer bytes, long count) throws IOException {
      super.write(bytes, count);
      sent += count;
      // The estimate may be too low, but only the last report may say that everything was sent.
      progress.moved(sent, Math.max(expected, sent + 1));
    }
  }
}
