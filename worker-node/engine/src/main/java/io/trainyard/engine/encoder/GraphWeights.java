package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.SafetensorsFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nd4j.shade.protobuf.UnsafeByteOperations;

/** Adds the tensors of a {@link SafetensorsFile} to an ONNX graph. They never enter the heap. */
final class GraphWeights {
  private final SafetensorsFile tensors;
  private final @Nullable ByteBuffer content;
  private final OnnxGraph graph;
  private final Map<String, String> added = new HashMap<>();

  private final Map<String, String> adapters;

  private GraphWeights(WeightsSource source, Encoder encoder, OnnxGraph graph, boolean contained)
      throws IOException {
    Path file = source.path(encoder.files().get(0));
    this.adapters = source.adapters().map(trained -> trained.addTo(graph)).orElse(Map.of());
    try (FileChannel channel = FileChannel.open(file)) {
      this.content =
          contained ? channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()) : null;
    }
    this.tensors = new SafetensorsFile(file);
    this.graph = graph;
  }

  /** Lets the graph refer to the file, which must stay in {@link #folder}. */
  static GraphWeights referredToBy(OnnxGraph graph, WeightsSource source, Encoder encoder)
      throws IOException {
    return new GraphWeights(source, encoder, graph, false);
  }

  /** Lets the graph contain the tensors. They are read when the graph is written. */
  static GraphWeights containedIn(OnnxGraph graph, WeightsSource source, Encoder encoder)
      throws IOException {
    return new GraphWeights(source, encoder, graph, true);
  }

  /** Returns the tensor of a factor of the {@link LoraAdapters}, or null if there is none. */
  @Nullable String adapter(String name) {
    return adapters.get(name);
  }

  OnnxGraph graph() {
    return graph;
  }

  /** Returns whether the graph is an export, which other runtimes may read. */
  boolean areContained() {
    return content != null;
  }

  Path folder() {
    return Objects.requireNonNull(tensors.path().getParent());
  }

  boolean has(String name) {
    return tensors.has(name);
  }

  List<Integer> shape(String name) {
    return tensors.shape(name);
  }

  /** Returns the tensor's name in the graph, to which it is added once. */
  String tensor(String name) {
    return added.computeIfAbsent(name, this::add);
  }

  private String add(String name) {
    long offset = tensors.offset(name);
    long bytes = tensors.bytes(name);
    if (content == null) {
      return graph.floatsInFile(
          shape(name), tensors.path().getFileName().toString(), offset, bytes);
    }
    ByteBuffer values = content.slice(Math.toIntExact(offset), Math.toIntExact(bytes));
    return graph.floats(shape(name), UnsafeByteOperations.unsafeWrap(values));
  }
}
