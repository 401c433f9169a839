package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.List;

/**
 * What a detector sees of a picture: the sum of DINOv2's normalized tokens after three of its
 * blocks, as a map of (channel, row, column). It is quantized to bytes, which makes it a quarter as
 * large on disk and on the network.
 */
public record TokenMapEmbedding(ItemShape picture, Tiles tiles) implements Embedding {
  public static final Encoder ENCODER = Encoder.DINOV2_SMALL;

  private static final int PATCH = Dinov2Graph.PATCH;

  private static final int LEVELS_PER_UNIT = 16;
  private static final int ZERO_LEVEL = 128;
  private static final int TOP_LEVEL = 255;

  /** A picture needs about so much memory for each token while it is encoded. */
  private static final long BYTES_PER_TOKEN = 60_000;

  /** The map is held a few times while its tiles are joined, and so are the pixels. */
  private static final long BYTES_PER_JOINED_TOKEN = 15_000;

  /** The head does not train yet. Without its memory, tiles would leave every second core idle. */
  private static final long SPARE_BYTES = 300_000_000;

  /** Takes a value of the hyperparameter {@code resolution}. */
  public static TokenMapEmbedding ofResolution(ItemShape picture, int resolution) {
    return new TokenMapEmbedding(
        picture, Tiles.of(picture.length(0), picture.length(1), resolution));
  }

  @Override
  public void check(ItemShape item) {
    if (item.pictureChannels() != 3
        || item.length(0) % PATCH != 0
        || item.length(1) % PATCH != 0
        || Math.max(item.length(0), item.length(1)) > Tiles.MAX_STORED_SIDE) {
      throw new IllegalArgumentException("a detector cannot take items of " + item);
    }
  }

  @Override
  public ItemShape shape() {
    return ItemShape.of(ENCODER.embeddingSize(), tiles.rows(), tiles.columns());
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
    String id = ENCODER.key() + "/tokens1/" + picture;
    return tiles.equals(new Tiles(1, picture.length(0) / PATCH, picture.length(1) / PATCH))
        ? id
        : id + "/" + tiles.count() + "x" + tiles.tileRows() + "x" + tiles.tileColumns();
  }

  @Override
  public int itemsPerJob() {
    return Math.max(1, 1_000_000 / size());
  }

  @Override
  public double gigaflopsPerItem() {
    double width = ENCODER.embeddingSize();
    double tokens = tiles.tokensOfTile();
    double ofBlock = tokens * (24 * width * width + 4 * width * tokens);
    return tiles.passes() * Dinov2Graph.BLOCKS * ofBlock / 1e9;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    GraphWeights file = GraphWeights.referredToBy(graph, weights, ENCODER);
    String pixels = EncoderSession.input(graph, TensorType.FLOAT, List.of(picture.size()));
    return new TensorEmbedder(
        EncoderSession.open(file, add(file, pixels), size()),
        picture.size(),
        BYTES_PER_TOKEN * tiles.tokensOfTile()
            + BYTES_PER_JOINED_TOKEN * (tiles.passes() - 1) * tiles.tokensOfTile(),
        SPARE_BYTES);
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
    int rows = picture.length(0);
    int columns = picture.length(1);
    String planes = graph.transpose(graph.reshape(pixels, 1, rows, columns, 3), 0, 3, 1, 2);
    String map = new TokenMapGraph(weights, graph, tiles).add(planes, rows, columns);
    return graph.reshape(quantized(graph, map), 1, size());
  }

  /** Returns the values that a network receives from the stored bytes. */
  private static String quantized(OnnxGraph graph, String values) {
    String scaled = graph.apply("Mul", values, graph.scalar(LEVELS_PER_UNIT));
    String levels = graph.apply("Round", graph.apply("Add", scaled, graph.scalar(ZERO_LEVEL)));
    String clipped = graph.apply("Clip", levels, graph.scalar(0), graph.scalar(TOP_LEVEL));
    return graph.apply("Mul", clipped, graph.scalar(1f / TOP_LEVEL));
  }
}
