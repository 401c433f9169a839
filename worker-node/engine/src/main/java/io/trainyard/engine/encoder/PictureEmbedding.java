package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ChunkSize;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.EncoderArchitecture.ForPictures;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The embedding of pictures of any size, grey or in colour. They keep their proportions, and their
 * longer side is scaled to {@value #SIDE} pixels. An embedding has a mean square of 1.
 */
public record PictureEmbedding(Encoder encoder, ItemShape picture) implements Embedding {
  private static final int SIDE = 224;
  private static final int MIN_SIDE = 2 * Dinov2Graph.PATCH;

  // Encoding a picture takes memory for the activations, and for its copies before it is scaled.
  private static final long ACTIVATION_BYTES = 30_000_000;

  private static final long BYTES_PER_VALUE = 5L * Float.BYTES;

  // Both encoders normalize with the statistics of ImageNet's colour channels.
  private static final float[] MEANS = {0.485f, 0.456f, 0.406f};

  private static final float[] DEVIATIONS = {0.229f, 0.224f, 0.225f};

  @Override
  public void check(ItemShape item) {
    if (encoder.input() != Encoder.Input.PICTURES
        || item.pictureChannels() == 0
        || item.size() > ChunkSize.MAX_ITEM_BYTES) {
      throw new IllegalArgumentException(encoder.key() + " cannot take items of " + item);
    }
  }

  @Override
  public int size() {
    return encoder.embeddingSize();
  }

  @Override
  public String id() {
    return encoder.key() + "/1/" + picture;
  }

  @Override
  public int itemsPerJob() {
    return architecture().itemsPerJob();
  }

  @Override
  public double gigaflopsPerItem() {
    return architecture().gigaflops() * scaled(0) * scaled(1) / (SIDE * SIDE);
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    return open(weights, size(), this::add);
  }

  /** Opens a graph that turns the pixels of a picture into {@code size} floats. */
  Embedder open(WeightsSource weights, int size, BiFunction<GraphWeights, String, String> layers)
      throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    GraphWeights file = GraphWeights.referredToBy(graph, weights, encoder);
    String pixels = EncoderSession.input(graph, TensorType.FLOAT, List.of(picture.size()));
    return new TensorEmbedder(
        EncoderSession.open(file, layers.apply(file, pixels), size),
        picture.size(),
        ACTIVATION_BYTES + BYTES_PER_VALUE * picture.size());
  }

  /**
   * Adds the encoder with its weights to a graph from {@link OnnxGraph#forEncoders}.
   *
   * @param pixels the pictures, as floats from 0 to 1
   * @return their embeddings
   */
  public String addTo(OnnxGraph graph, String pixels, WeightsSource weights) throws IOException {
    return add(GraphWeights.containedIn(graph, weights, encoder), pixels);
  }

  private String add(GraphWeights weights, String pixels) {
    String normalized = normalised(weights.graph(), pixels);
    String embeddings = architecture().graph().add(weights, normalized, scaled(0), scaled(1));
    return new EncoderLayers(weights).l2Normalize(embeddings, Math.sqrt(size()));
  }

  String normalised(OnnxGraph graph, String pixels) {
    String rows =
        graph.reshape(pixels, -1, picture.length(0), picture.length(1), picture.pictureChannels());
    return standardized(graph, resized(graph, graph.transpose(rows, 0, 3, 1, 2)));
  }

  /** Takes pictures with their channels first. It also gives a grey picture three channels. */
  static String standardized(OnnxGraph graph, String pictures) {
    String centred = graph.apply("Sub", pictures, graph.floats(List.of(3, 1, 1), MEANS));
    return graph.apply("Div", centred, graph.floats(List.of(3, 1, 1), DEVIATIONS));
  }

  /**
   * Resizes as the publishers do with Pillow: bicubic, first the width and then the height, each
   * time rounded to bytes. Even the rounding changes DINOv2's embeddings.
   */
  private String resized(OnnxGraph graph, String pictures) {
    String wide =
        scaled(1) == picture.length(1)
            ? pictures
            : resized(graph, pictures, picture.length(0), scaled(1));
    return scaled(0) == picture.length(0) ? wide : resized(graph, wide, scaled(0), scaled(1));
  }

  static String resized(OnnxGraph graph, String pictures, int rows, int columns) {
    String items = graph.add("Shape", List.of(pictures), OnnxAttribute.of("end", 2));
    String shape = graph.concat(0, items, graph.integers(rows, columns));
    String resized =
        graph.add(
            "Resize",
            List.of(pictures, "", "", shape),
            OnnxAttribute.of("mode", "cubic"),
            OnnxAttribute.of("antialias", 1),
            OnnxAttribute.of("exclude_outside", 1),
            OnnxAttribute.ofFloat("cubic_coeff_a", -0.5f));
    String white = graph.scalar(255);
    String bytes = graph.apply("Round", graph.apply("Mul", resized, white));
    String clipped = graph.apply("Clip", bytes, graph.scalar(0), white);
    return graph.apply("Div", clipped, white);
  }

  /** Returns the height (axis 0) or the width (axis 1) of a picture as the encoder sees it. */
  int scaled(int axis) {
    int step = architecture().sideStep();
    double fraction =
        (double) picture.length(axis) / Math.max(picture.length(0), picture.length(1));
    return Math.max(MIN_SIDE, (int) Math.round(fraction * SIDE / step) * step);
  }

  private ForPictures architecture() {
    return EncoderArchitecture.of(encoder, ForPictures.class);
  }
}
