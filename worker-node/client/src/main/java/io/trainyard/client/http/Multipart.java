package io.trainyard.client.http;

import io.trainyard.contract.codec.Json;
import java.io.FileNotFoundException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Builds a multipart/form-data body. Files are read while they are sent and never held in memory
 * completely. Not thread-safe, but the publisher is.
 */
public final class Multipart {
  private final String boundary = "trainyard-" + UUID.randomUUID();
  private final List<BodyPublisher> parts = new ArrayList<>();
  private long fileBytes;

  public String mediaType() {
    return "multipart/form-data; boundary=" + boundary;
  }

  public Multipart text(String name, String value) {
    parts.add(utf8(head(name, "") + "\r\n" + value + "\r\n"));
    return this;
  }

  /** Adds JSON as a file, because the server takes only short texts. */
  public Multipart json(String name, Object value) {
    return part(name, name + ".json", BodyPublishers.ofByteArray(Json.bytes(value)));
  }

  public Multipart file(String name, Path file) throws FileNotFoundException {
    return file(name, file, String.valueOf(file.getFileName()));
  }

  public Multipart file(String name, Path file, String fileName) throws FileNotFoundException {
    BodyPublisher content = BodyPublishers.ofFile(file);
    fileBytes += content.contentLength();
    return part(name, fileName, content);
  }

  /** Adds a folder as a zip archive, which is packed while it is sent. */
  public Multipart folder(String name, Path folder) {
    for (Path file : filesIn(folder)) {
      fileBytes += file.toFile().length();
    }
    BodyPublisher content = BodyPublishers.ofInputStream(() -> new FolderZip(folder));
    return part(name, String.valueOf(folder.getFileName()), content);
  }

  /** The files of a folder that are sent; throws UncheckedIOException if it cannot be read. */
  public static List<Path> filesIn(Path folder) {
    return FolderFiles.in(folder);
  }

  private Multipart part(String name, String fileName, BodyPublisher content) {
    String type = "Content-Type: application/octet-stream\r\n";
    parts.add(utf8(head(name, "; filename=\"" + quoted(fileName) + "\"") + type + "\r\n"));
    parts.add(content);
    parts.add(utf8("\r\n"));
    return this;
  }

  /** Total size of the files: an estimate of the body's size if its length is not known. */
  public long fileBytes() {
    return fileBytes;
  }

  public BodyPublisher publisher() {
    List<BodyPublisher> all = new ArrayList<>(parts);
    all.add(utf8("--" + boundary + "--\r\n"));
    return BodyPublishers.concat(all.toArray(BodyPublisher[]::new));
  }

  private String head(String name, String more) {
    return "--"
        + boundary
        + "\r\nContent-Disposition: form-data; name=\""
        + quoted(name)
        + "\""
        + more
        + "\r\n";
  }

  /** Percent-encodes characters that would end the value or the line, as browsers do. */
  private static String quoted(String value) {
    return value.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A");
  }

  private static BodyPublisher utf8(String text) {
    return BodyPublishers.ofString(text, StandardCharsets.UTF_8);
  }
}
