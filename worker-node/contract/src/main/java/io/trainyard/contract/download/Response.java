package io.trainyard.contract.download;

import java.net.http.HttpHeaders;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A response whose body has not been read yet. */
record Response(int status, HttpHeaders headers, ResponseBody body) implements AutoCloseable {
  private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-.*");

  /** The position of the body in the file; -1 if the server does not state it. */
  long start() {
    Matcher range = RANGE.matcher(headers.firstValue("Content-Range").orElse(""));
    return status == 200 ? 0 : range.matches() ? Long.parseLong(range.group(1)) : -1;
  }

  /** The size of the file; 0 if the server does not state it. */
  long fileBytes() {
    OptionalLong length = headers.firstValueAsLong("Content-Length");
    return length.isPresent() ? start() + length.getAsLong() : 0;
  }

  boolean isWebPage() {
    return headers.firstValue("Content-Type").orElse("").startsWith("text/html");
  }

  @Override
  public void close() {
    body.close();
  }
}
