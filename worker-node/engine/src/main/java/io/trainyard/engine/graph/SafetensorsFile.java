package io.trainyard.engine.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds and reads the tensors of a file in the safetensors format. Thread-safe. */
public final class SafetensorsFile {
  private static final int MAX_HEADER_BYTES = 1 << 20;

  private final Path file;
  private final JsonNode header;
  private final long start;

  public SafetensorsFile(Path file) throws IOException {
    byte[] json = header(file);
    this.file = file.toRealPath();
    this.header = Json.tree(json);
    this.start = Long.BYTES + (long) json.length;
  }

  private static byte[] header(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] first = Arrays.copyOf(in.readNBytes(Long.BYTES), Long.BYTES);
      long length = ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN).getLong();
      if (length < 2 || length > Math.min(MAX_HEADER_BYTES, Files.size(file) - Long.BYTES)) {
        throw new IOException(file + " is not a file of weights.");
      }
      return in.readNBytes((int) length);
    }
  }

  public Path path() {
    return file;
  }

  public boolean has(String name) {
    return header.has(name);
  }

  public List<Integer> shape(String name) {
    List<Integer> shape = new ArrayList<>();
    entry(name).path("shape").forEach(length -> shape.add(length.asInt()));
    return shape;
  }

  /** Returns the position of a tensor's first byte in the file. */
  public long offset(String name) {
    return start + entry(name).path("data_offsets").path(0).asLong();
  }

  public long bytes(String name) {
    return start + entry(name).path("data_offsets").path(1).asLong() - offset(name);
  }

  public float[] read(String name) {
    return readRows(name, Math.toIntExact(bytes(name) / Float.BYTES), 0);
  }

  /** Returns these rows of a tensor of shape (any, width), concatenated. */
  public float[] readRows(String name, int width, int... rows) {
    FloatBuffer values = FloatBuffer.allocate(rows.length * width);
    ByteBuffer bytes = ByteBuffer.allocate(width * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    long offset = offset(name);
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      for (int row : rows) {
        in.seek(offset + (long) row * bytes.capacity());
        in.readFully(bytes.array());
        values.put(bytes.asFloatBuffer());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return values.array();
  }

  private JsonNode entry(String name) {
    JsonNode entry = header.path(name);
    if (!entry.path("dtype").asText().equals("F32")) {
      throw new IllegalArgumentException(file + " has no floats named " + name + ".");
    }
    return entry;
  }
}
