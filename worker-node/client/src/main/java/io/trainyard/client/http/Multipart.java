package io.trainyard.client.http;

import io.trainyard.client.TransferProgress;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import okhttp3.MediaType;
import okhttp3.MultipartBody;
import okhttp3.RequestBody;

/**
 * Builds a multipart/form-data body. Files are read while they are sent and never held in memory
 * completely. Not thread-safe.
 */
public final class Multipart {
  static final MediaType BYTES = MediaType.get("application/octet-stream");

  private final MultipartBody.Builder form =
      new MultipartBody.Builder().setType(MultipartBody.FORM);
  private long fileBytes;

  public Multipart text(String name, String value) {
    form.addFormDataPart(name, value);
    return this;
  }

  /** Adds JSON as a file, because the server takes only short texts. */
  public Multipart json(String name, Object value) {
    form.addFormDataPart(name, name + ".json", RequestBody.create(Json.bytes(value), BYTES));
    return this;
  }

  public Multipart file(String name, Path file) {
    return file(name, file, String.valueOf(file.getFileName()));
  }

  public Multipart file(String name, Path file, String fileName) {
    form.addFormDataPart(name, fileName, contentOf(file));
    fileBytes += file.toFile().length();
    return this;
  }

  /** Adds a folder as a zip archive, which is packed while it is sent. */
  public Multipart folder(String name, Path folder) {
    for (Path file : filesIn(folder)) {
      fileBytes += file.toFile().length();
    }
    form.addFormDataPart(name, String.valueOf(folder.getFileName()), new FolderZip(folder));
    return this;
  }

  /** The files of a folder that are sent; throws UncheckedIOException if it cannot be read. */
  public static List<Path> filesIn(Path folder) {
    return FolderFiles.in(folder);
  }

  /** Needs at least one part. */
  RequestBody body(TransferProgress progress) {
    return new CountedBody(form.build(), fileBytes, progress);
  }

  static RequestBody contentOf(Path file) {
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, file + " does not exist or cannot be read.");
    }
    return RequestBody.create(file.toFile(), BYTES);
  }
}
