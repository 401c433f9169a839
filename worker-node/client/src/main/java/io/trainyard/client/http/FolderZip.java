package io.trainyard.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okio.BufferedSink;

/**
 * Packs a folder into a zip archive while the archive is sent, with little memory. The same files
 * always give the same bytes.
 */
final class FolderZip extends RequestBody {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final LocalDateTime ANY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  private final Path folder;

  FolderZip(Path folder) {
    this.folder = folder;
  }

  @Override
  public MediaType contentType() {
    return Multipart.BYTES;
  }

  @Override
  public void writeTo(BufferedSink sink) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (ZipOutputStream zip = new EmbeddedZip(sink.outputStream())) {
      // Pictures are already compressed.
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : FolderFiles.in(folder)) {
        ZipEntry entry = new ZipEntry(folder.relativize(file).toString().replace('\\', '/'));
        entry.setTimeLocal(ANY_TIME);
        zip.putNextEntry(entry);
        try (InputStream in = Files.newInputStream(file)) {
          for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            zip.write(buffer, 0, read);
          }
        }
      }
      zip.finish();
    }
  }

  /** Leaves the request open for its next part, and never completes an archive that has failed. */
  private static final class EmbeddedZip extends ZipOutputStream {
    EmbeddedZip(OutputStream request) {
      super(request);
    }

    @Override
    public void close() {
      def.end();
    }
  }
}
