package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.Headers;
import okio.BufferedSource;

/** A response whose body has not been read yet. For one thread; blocking. */
record Response(okhttp3.Response http) implements AutoCloseable {
  private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-.*");

  int status() {
    return http.code();
  }

  Headers headers() {
    return http.headers();
  }

  /** The position of the body in the file; -1 if the server does not state it. */
  long start() {
    Matcher range = RANGE.matcher(http.header("Content-Range", ""));
    return status() == 200 ? 0 : range.matches() ? Long.parseLong(range.group(1)) : -1;
  }

  /** The size of the file; 0 if the server does not state it. */
  long fileBytes() {
    long length = http.body().contentLength();
    return length < 0 ? 0 : start() + length;
  }

  boolean isWebPage() {
    return http.header("Content-Type", "").startsWith("text/html");
  }

  /** Reads the next bytes of the body into the buffer; returns false at its end. */
  boolean read(ByteBuffer buffer, Duration timeout) throws DownloadException, InterruptedException {
    BufferedSource body = http.body().source();
    body.timeout().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return body.read(buffer) >= 0;
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw Downloader.interrupted(e);
      }
      String why =
          e instanceof InterruptedIOException
              ? "no more bytes came within " + timeout.toSeconds() + " s"
              : "the connection ended";
      throw new DownloadException(Kind.TEMPORARY, why, e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
