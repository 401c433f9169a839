package io.trainyard.node.http.upload;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.netty.handler.codec.DecoderException;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.streams.ReadStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Saves the body of one request to disk while it arrives, with little memory. Event loop only. */
public final class BodyFileWriter {
  private static final long SPACE_CHECK_INTERVAL_BYTES = 64_000_000L;

  private final Vertx vertx;
  private final HttpServerRequest request;
  private final UploadTempFolder tempFolder;
  private final long maxBytes;
  private final Duration idleTimeout;

  private final List<Future<Void>> written = new ArrayList<>();
  private final Promise<Void> done = Promise.promise();
  private long received;
  private long receivedBefore = -1;

  BodyFileWriter(
      Vertx vertx,
      HttpServerRequest request,
      UploadTempFolder tempFolder,
      long maxBytes,
      Duration idleTimeout) {
    this.vertx = vertx;
    this.request = request;
    this.tempFolder = tempFolder;
    this.maxBytes = maxBytes;
    this.idleTimeout = idleTimeout;
  }

  @FunctionalInterface
  public interface PartFiles {
    /** Returns the file for a part. Throws a TrainyardException if the request may not have it. */
    Path fileOf(HttpServerFileUpload part);
  }

  /**
   * Saves the files of a multipart body; fails at the first unexpected one. Resumes the request.
   */
  public Future<Void> writeParts(PartFiles files) {
    request.exceptionHandler(
        failure -> fail(failure instanceof DecoderException ? unreadableForm(failure) : failure));
    request.uploadHandler(part -> receivePart(part, files));
    request.endHandler(end -> completeWithFiles());
    request.resume();
    return untilClosed();
  }

  public Future<Void> writeBody(Path file) {
    written.add(copyToFile(request, file));
    completeWithFiles();
    return untilClosed();
  }

  private void completeWithFiles() {
    Future.join(written).onSuccess(all -> done.tryComplete()).onFailure(this::fail);
  }

  private Future<Void> untilClosed() {
    long watch = vertx.setPeriodic(idleTimeout.toMillis(), id -> checkProgress());
    return done.future().eventually(() -> awaitOpenFiles(watch));
  }

  /** Waits until all files are closed, because the caller deletes them after a failure. */
  private Future<?> awaitOpenFiles(long watch) {
    vertx.cancelTimer(watch);
    return done.future().succeeded()
        ? Future.succeededFuture()
        : Future.join(written).otherwiseEmpty();
  }

  private void receivePart(HttpServerFileUpload part, PartFiles files) {
    if (done.future().isComplete()) {
      part.handler(bytes -> {});
      return;
    }
    try {
      written.add(copyToFile(part, files.fileOf(part)));
    } catch (TrainyardException unexpected) {
      part.handler(bytes -> {});
      fail(unexpected);
    }
  }

  private Future<Void> copyToFile(ReadStream<Buffer> source, Path file) {
    Promise<Void> copied = Promise.promise();
    source.pause();
    vertx
        .fileSystem()
        .open(file.toString(), new OpenOptions().setWrite(true).setCreateNew(true))
        .onFailure(failure -> {
          copied.fail(failure);
          fail(failure);
          source.handler(bytes -> {}).resume();
        })
        .onSuccess(out -> pump(source, out, copied));
    return copied.future();
  }

  private void pump(ReadStream<Buffer> source, AsyncFile out, Promise<Void> copied) {
    Promise<Void> ended = Promise.promise();
    done.future().onFailure(ended::tryFail);
    source.exceptionHandler(ended::tryFail);
    source.endHandler(end -> ended.tryComplete());
    source.handler(bytes -> write(source, out, bytes, ended));
    source.resume();
    ended.future().eventually(out::close).onComplete(copied).onFailure(this::fail);
  }

  private void write(ReadStream<Buffer> source, AsyncFile out, Buffer bytes, Promise<Void> ended) {
    if (ended.future().isComplete()) {
      return;
    }
    received += bytes.length();
    if (received > maxBytes) {
      fail(tooLarge(maxBytes));
      return;
    }
    out.write(bytes).onFailure(failure -> ended.tryFail(diskFailure(failure)));
    checkFreeSpace(bytes.length());
    if (out.writeQueueFull()) {
      source.pause();
      out.drainHandler(ready -> source.resume());
    }
  }

  /** Checks the free space regularly, because the body may not declare its length. */
  private void checkFreeSpace(int added) {
    if (received / SPACE_CHECK_INTERVAL_BYTES != (received - added) / SPACE_CHECK_INTERVAL_BYTES) {
      vertx
          .executeBlocking(() -> {
            tempFolder.checkFreeSpace(0);
            return null;
          })
          .onFailure(this::fail);
    }
  }

  private void checkProgress() {
    if (request.bytesRead() == receivedBefore) {
      fail(
          new TrainyardException(
              INVALID_REQUEST, "No data arrived for " + idleTimeout.toSeconds() + " s."));
    }
    receivedBefore = request.bytesRead();
  }

  private void fail(Throwable failure) {
    done.tryFail(failure);
  }

  private static TrainyardException unreadableForm(Throwable failure) {
    return new TrainyardException(
        INVALID_REQUEST,
        "The form cannot be read. A field can have at most 4,096 bytes; only a file can be longer.",
        failure);
  }

  private static TrainyardException diskFailure(Throwable failure) {
    return new TrainyardException(
        ErrorCode.INSUFFICIENT_STORAGE, "The upload cannot be saved to disk.", failure);
  }

  static TrainyardException tooLarge(long maxBytes) {
    return TrainyardException.of(
        ErrorCode.BODY_TOO_LARGE,
        CodedReason.of(ReasonCode.UPLOAD_TOO_LARGE, maxBytes / 1_000_000),
        maxBytes);
  }
}
