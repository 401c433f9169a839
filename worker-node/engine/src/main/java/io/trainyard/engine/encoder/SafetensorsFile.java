package io.trainyard.engine.encoder;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.OnnxGraph;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nd4j.shade.protobuf.UnsafeByteOperations;

/** Adds the tensors of a file in the safetensors format to a graph. They never enter the heap. */
final class SafetensorsFile {
  private static final int MAX_HEADER_BYTES = 1 << 20;

  private final Path file;
  private final JsonNode header;
  private final long start;
  private final @Nullable ByteBuffer content;
  private final OnnxGraph graph;
  private final Map<String, String> added = new HashMap<>();

  private Map<String, String> adapters;
  private boolean learning;

  private SafetensorsFile(WeightsSource source, Encoder encoder, OnnxGraph graph, boolean contained)
      throws IOException {
    Path file = source.path(encoder.files().get(0));
    this.adapters = source.adapters().map(learned -> learned.addTo(graph)).orElse(Map.of());
    try (FileChannel channel = FileChannel.open(file)) {
      this.content =
          contained ? channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()) : null;
    }
    byte[] json = header(file);
    this.file = file.toRealPath();
    this.header = Json.tree(json);
    this.start = Long.BYTES + (long) json.length;
    this.graph = graph;
  }

  /** For a graph that refers to the file, which must stay in {@link #folder}. */
  static SafetensorsFile referredToBy(OnnxGraph graph, WeightsSource source, Encoder encoder)
      throws IOException {
    return new SafetensorsFile(source, encoder, graph, false);
  }

  /** For a graph that contains the tensors; they are read when it is written. */
  static SafetensorsFile containedIn(OnnxGraph graph, WeightsSource source, Encoder encoder)
      throws IOException {
    return new SafetensorsFile(source, encoder, graph, true);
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

  /** For a graph in which the adapters among these tensors learn, by their names. */
  static SafetensorsFile learningIn(
      OnnxGraph graph, WeightsSource source, Encoder encoder, Map<String, String> parameters)
      throws IOException {
    SafetensorsFile file = referredToBy(graph, source, encoder);
    file.adapters = parameters;
    file.learning = true;
    return file;
  }

  boolean isLearning() {
    return learning;
  }

  /** The tensor of one of the {@link Adapters}. */
  @Nullable String adapter(String name) {
    return adapters.get(name);
  }

  OnnxGraph graph() {
    return graph;
  }

  Path folder() {
    return Objects.requireNonNull(file.getParent());
  }

  boolean has(String name) {
    return header.has(name);
  }

  List<Integer> shape(String name) {
    List<Integer> shape = new ArrayList<>();
    entry(name).path("shape").forEach(length -> shape.add(length.asInt()));
    return shape;
  }

  /** Returns the tensor's name in the graph, to which it is added once. */
  String tensor(String name) {
    return added.computeIfAbsent(name, this::add);
  }

  private String add(String name) {
    JsonNode offsets = entry(name).path("data_offsets");
    long offset = start + offsets.path(0).asLong();
    long bytes = offsets.path(1).asLong() - offsets.path(0).asLong();
    if (content == null) {
      return graph.floatsInFile(shape(name), file.getFileName().toString(), offset, bytes);
    }
    ByteBuffer values = content.slice(Math.toIntExact(offset), Math.toIntExact(bytes));
    return graph.floats(shape(name), UnsafeByteOperations.unsafeWrap(values));
  }

  private JsonNode entry(String name) {
    JsonNode entry = header.path(name);
    if (!entry.path("dtype").asText().equals("F32")) {
      throw new IllegalArgumentException(file + " has no floats named " + name + ".");
    }
    return entry;
  }
}
