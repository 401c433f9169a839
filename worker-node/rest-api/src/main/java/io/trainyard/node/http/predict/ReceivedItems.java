package io.trainyard.node.http.predict;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.table.format.TableLimits;
import io.trainyard.node.http.upload.BodyFileWriter;
import io.trainyard.node.service.UploadedFile;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerFileUpload;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
              .map(written ->
                  new JsonBody(() -> new BufferedInputStream(Files.newInputStream(file))));
      case TABLE ->
          body.writeBody(file).map(written -> new TableFile(new UploadedFile(file, "The table")));
      case FORM -> {
        ItemParts parts = new ItemParts(folder);
        yield body.writeParts(parts).map(written -> parts.items());
      }
    };
  }

  /** The files of a form: any number of pictures, or one table. Event loop only. */
  final class ItemParts implements BodyFileWriter.PartFiles {
    private static final String PICTURES = "pictures";
    private static final String TABLE = "table";

    private final Path folder;
    private final List<UploadedFile> files = new ArrayList<>();
    private String part = "";

    ItemParts(Path folder) {
      this.folder = folder;
    }

    @Override
    public Path fileOf(HttpServerFileUpload upload) {
      String name = upload.name();
      boolean known = name.equals(PICTURES) || name.equals(TABLE);
      if (!known || !(files.isEmpty() || (name.equals(PICTURES) && part.equals(PICTURES)))) {
        throw wrongParts(name);
      }
      part = name;
      Path file = folder.resolve("part-" + files.size());
      files.add(new UploadedFile(file, Words.safe(upload.filename())));
      return file;
    }

    /** Returns the received files; throws INVALID_REQUEST if there are none. */
    ReceivedItems items() {
      if (files.isEmpty()) {
        throw wrongParts(PICTURES);
      }
      return part.equals(TABLE) ? new TableFile(files.get(0)) : new PictureFiles(files);
    }

    private static TrainyardException wrongParts(String field) {
      return TrainyardException.ofField(
          INVALID_REQUEST,
          Words.printable(field),
          "Send either picture files, each as a part \"pictures\", or one part \"table\".");
    }
  }
}
