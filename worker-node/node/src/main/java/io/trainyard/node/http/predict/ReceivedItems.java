package io.trainyard.node.http.predict;

import io.trainyard.data.table.format.TableLimits;
import io.trainyard.node.http.upload.BodyFileWriter;
import io.trainyard.node.service.UploadedFile;
import io.vertx.core.Future;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The items of a request, most often as files on disk. */
sealed interface ReceivedItems {
  /** JSON as described by the record ItemsRequest, or a bare list of rows. */
  record JsonBody(Source source) implements ReceivedItems {}

  /** Bytes that can be read several times. */
  @FunctionalInterface
  interface Source {
    InputStream open() throws IOException;
  }

  record TableFile(UploadedFile file) implements ReceivedItems {
    /** Deflate, which all compressed tables use, reaches at most this ratio. */
    private static final long MAX_COMPRESSION_RATIO = 1032;

    /** Returns how much disk space the table may need when it is unpacked or converted to text. */
    long mostUnpackedBytes() throws IOException {
      byte[] start;
      try (InputStream in = Files.newInputStream(file.path())) {
        start = in.readNBytes(3);
      }
      boolean gzip = start.length > 2 && (start[0] & 0xFF) == 0x1F && (start[1] & 0xFF) == 0x8B;
      boolean zip = start.length > 2 && start[0] == 'P' && start[1] == 'K' && start[2] < ' ';
      long size = Files.size(file.path());
      return gzip || zip
          ? Math.min(TableLimits.MAX_UNPACKED_BYTES, MAX_COMPRESSION_RATIO * size)
          : size;
    }
  }

  record PictureFiles(List<UploadedFile> files) implements ReceivedItems {}

  /** Saves the body of a request to a folder. Event loop only. */
  static Future<ReceivedItems> receive(BodyFormat format, BodyFileWriter body, Path folder) {
    Path file = folder.resolve("body");
    return switch (format) {
      case JSON ->
          body.writeBody(file)
              .map(
                  written ->
                      new JsonBody(() -> new BufferedInputStream(Files.newInputStream(file))));
      case TABLE ->
          body.writeBody(file).map(written -> new TableFile(new UploadedFile(file, "The table")));
      case FORM -> {
        ItemParts parts = new ItemParts(folder);
        yield body.writeParts(parts).map(written -> parts.items());
      }
    };
  }
}
