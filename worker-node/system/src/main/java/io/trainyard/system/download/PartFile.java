package io.trainyard.system.download;

import io.trainyard.system.download.DownloadException.Kind;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.regex.Pattern;

/** The bytes of a download that have arrived so far. For one thread; blocking. */
final class PartFile {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int SNIFFED_BYTES = 512;
  private static final Pattern HTML = Pattern.compile("(?i)<!doctype html|<html");

  private final Download download;
  private final Download.Progress progress;
  private boolean labelledAsWebPage;

  PartFile(Download download, Download.Progress progress) {
    this.download = download;
    this.progress = progress;
  }

  /** Returns 0 if there is no file. */
  long bytes() {
    return download.part().toFile().length();
  }

  /** Writes a body to its end. */
  void receive(Response response, Duration stallTimeout) throws IOException, InterruptedException {
    long start = response.start();
    if (start < 0 || start > bytes()) {
      throw discard("it sends another part of the file than requested");
    }
    labelledAsWebPage = response.isWebPage();
    if (labelledAsWebPage && response.fileBytes() < download.minBytes()) {
      // A web page is refused before it can replace the bytes that have arrived.
      throw webPage();
    }
    requireAtMost(response.fileBytes());
    try (FileChannel file =
        FileChannel.open(download.part(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.truncate(start).position(start);
      ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
      while (response.read(buffer.clear(), stallTimeout)) {
        append(buffer.flip(), file);
        progress.received(file.position(), response.fileBytes());
      }
    }
    if (response.fileBytes() == 0 && bytes() < download.minBytes() && !isWebPage()) {
      throw new DownloadException(Kind.TEMPORARY, "the connection ended");
    }
  }

  private void append(ByteBuffer buffer, FileChannel file) throws IOException {
    requireAtMost(file.position() + buffer.remaining());
    while (buffer.hasRemaining()) {
      file.write(buffer);
    }
  }

  private void requireAtMost(long bytes) throws IOException {
    if (bytes > download.maxBytes()) {
      throw discard("it sends more than " + download.maxBytes() + " bytes");
    }
  }

  /** Deletes bytes that are not the file, and returns the failure for them. */
  DownloadException discard(String otherwise) throws IOException {
    DownloadException failure =
        isWebPage() ? webPage() : new DownloadException(Kind.FINAL, otherwise);
    PatientFiles.delete(download.part());
    return failure;
  }

  static DownloadException webPage() {
    return DownloadException.unreachable(
        Kind.FINAL,
        "it sends a web page in place of the file, perhaps the login of this network",
        null);
  }

  private boolean isWebPage() throws IOException {
    if (labelledAsWebPage || bytes() == 0) {
      return labelledAsWebPage;
    }
    try (InputStream in = Files.newInputStream(download.part())) {
      return HTML.matcher(new String(in.readNBytes(SNIFFED_BYTES), StandardCharsets.ISO_8859_1))
          .find();
    }
  }
}
