package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * What a detector sees of a picture: the sum of DINOv2's normalized tokens after three of its
 * blocks, as a map of (channel, row, column). It is quantized to bytes, which makes it a quarter as
 * large on disk and on the network.
 */
public record TokenMapEmbedding(ItemShape picture) implements Embedding {
  public static final Encoder ENCODER = Encoder.DINOV2_SMALL;

  private static final int PATCH = Dinov2Graph.PATCH;

  /** The early blocks know where edges are, and the last one what an object is. */
  private static final List<Integer> BLOCKS = List.of(4, 8, Dinov2Graph.BLOCKS);

  /** A few channels have outliers, which are clipped at this many standard deviations. */
  private static final int CLIP = 4;

  private static final int LEVELS_PER_UNIT = 16;
  private static final int ZERO_LEVEL = 128;
  private static final int TOP_LEVEL = 255;

  /** A picture needs about so much memory for each token while it is encoded. */
  private static final long BYTES_PER_TOKEN = 60_000;

  @Override
  public void check(ItemShape item) {
    if (item.pictureChannels() != 3
        || item.length(0) % PATCH != 0
        || item.length(1) % PATCH != 0
        || Math.max(item.length(0), item.length(1)) > BoxLabel.MAX_SIDE) {
      throw new IllegalArgumentException("a detector cannot take items of " + item);
    }
  }

  @Override
  public ItemShape shape() {
    return ItemShape.of(ENCODER.embeddingSize(), rows(), columns());
  }

  @Override
  public int size() {
    return shape().size();
  }

  @Override
  public NumberFormat format() {
    return NumberFormat.BYTE;
  }

  @Override
  public String id() {
    return ENCODER.key() + "/tokens1/" + picture;
  }

  @Override
  public int itemsPerJob() {
    return Math.max(1, 1_000_000 / size());
  }

  @Override
  public double gigaflopsPerItem() {
    double width = ENCODER.embeddingSize();
    return Dinov2Graph.BLOCKS * tokens() * (24 * width * width + 4 * width * tokens()) / 1e9;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    GraphWeights file = GraphWeights.referredToBy(graph, weights, ENCODER);
    String pixels = EncoderSession.input(graph, TensorType.FLOAT, List.of(picture.size()));
    return new TensorEmbedder(
        EncoderSession.open(file, add(file, pixels), size()),
        picture.size(),
        BYTES_PER_TOKEN * tokens());
  }

  /**
   * Adds the encoder with its weights to a graph from {@link OnnxGraph#forEncoders}.
   *
   * @param pixels one picture, as floats from 0 to 1
   * @return its map, of shape (1, {@link #size})
   */
  public String addTo(OnnxGraph graph, String pixels, WeightsSource weights) throws IOException {
    return add(GraphWeights.containedIn(graph, weights, ENCODER), pixels);
  }

  private String add(GraphWeights weights, String pixels) {
    OnnxGraph graph = weights.graph();
    String planes =
        graph.transpose(
            graph.reshape(pixels, 1, picture.length(0), picture.length(1), 3), 0, 3, 1, 2);
    String kept = outsidePadding(graph, planes);
    List<String> states =
        new Dinov2Graph(weights, picture.length(0), picture.length(1))
            .hiddenStates(PictureEmbedding.standardized(graph, planes), kept, BLOCKS);
    String sum =
        graph.add("Sum", states.stream().map(tokens -> normalized(graph, tokens)).toList());
    return graph.reshape(
        graph.transpose(quantized(graph, inPlace(graph, sum, kept)), 1, 0), 1, size());
  }

  private static String normalized(OnnxGraph graph, String tokens) {
    float[] ones = new float[ENCODER.embeddingSize()];
    Arrays.fill(ones, 1);
    return graph.apply(
        "Clip",
        graph.apply("LayerNormalization", tokens, graph.row(ones)),
        graph.scalar(-CLIP),
        graph.scalar(CLIP));
  }

  /**
   * Returns for each token whether it lies outside the bands of one colour that pad a picture.
   * Skipping those saves a third of the time where upright and wide photos are mixed.
   */
  private String outsidePadding(OnnxGraph graph, String planes) {
    String corner = graph.slice(graph.slice(planes, 2, 0, 1), 3, 0, 1);
    String differences =
        graph.reshape(
            graph.apply("Abs", graph.apply("Sub", planes, corner)),
            3,
            rows(),
            PATCH,
            columns(),
            PATCH);
    String ofTokens = graph.apply("ReduceMax", differences, graph.integers(0, 2, 4));
    String ofRows = graph.apply("ReduceMax", ofTokens, graph.integers(3));
    String ofColumns = graph.apply("ReduceMax", ofTokens, graph.integers(1));
    return graph.reshape(
        graph.apply("Greater", graph.apply("Min", ofRows, ofColumns), graph.scalar(0)), tokens());
  }

  /**
   * Puts the kept tokens, which follow the class token, back into their places. The others are 0.
   */
  private static String inPlace(OnnxGraph graph, String tokens, String kept) {
    String rows = graph.apply("CumSum", graph.cast(kept, TensorType.INT64), graph.integers(0));
    String mask = graph.reshape(graph.cast(kept, TensorType.FLOAT), -1, 1);
    return graph.apply("Mul", graph.apply("Gather", tokens, rows), mask);
  }

  /** Returns the values that a network receives from the stored bytes. */
  private static String quantized(OnnxGraph graph, String values) {
    String scaled = graph.apply("Mul", values, graph.scalar(LEVELS_PER_UNIT));
    String levels = graph.apply("Round", graph.apply("Add", scaled, graph.scalar(ZERO_LEVEL)));
    String clipped = graph.apply("Clip", levels, graph.scalar(0), graph.scalar(TOP_LEVEL));
    return graph.apply("Mul", clipped, graph.scalar(1f / TOP_LEVEL));
  }

  private int rows() {
    return picture.length(0) / PATCH;
  }

  private int columns() {
    return picture.length(1) / PATCH;
  }

  private int tokens() {
    return rows() * columns();
  }
}
