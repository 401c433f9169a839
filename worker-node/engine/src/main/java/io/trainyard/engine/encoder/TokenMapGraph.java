package io.trainyard.engine.encoder;

import io.trainyard.contract.internal.label.Tiles;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.Arrays;
import java.util.List;

/**
 * Adds the nodes that turn a picture into a map of tokens. The attention stays within each tile, so
 * the time grows only with the area. An overview of the whole picture is added to the tiles,
 * because a tile alone shows too little of a large object.
 */
record TokenMapGraph(GraphWeights weights, OnnxGraph graph, Tiles tiles) {
  private static final int PATCH = Dinov2Graph.PATCH;
  private static final int WIDTH = TokenMapEmbedding.ENCODER.embeddingSize();

  /** The early blocks know where edges are, and the last one what an object is. */
  private static final List<Integer> BLOCKS = List.of(4, 8, Dinov2Graph.BLOCKS);

  /** A few channels have outliers, which are clipped at this many standard deviations. */
  private static final int CLIP = 4;

  /** This is less than one level of a byte, and more than the rounding errors of scaling. */
  private static final double SAME_COLOUR = 0.001;

  /**
   * Returns the map, of shape (1, channel, row, column).
   *
   * @param picture of shape (1, 3, rows, columns), with floats from 0 to 1
   */
  String add(String picture, int rows, int columns) {
    String scaled =
        rows == PATCH * tiles.rows() && columns == PATCH * tiles.columns()
            ? picture
            : PictureEmbedding.resized(
                graph, picture, PATCH * tiles.rows(), PATCH * tiles.columns());
    String kept = outsidePadding(scaled, tiles.rows(), tiles.columns());
    return tiles.count() == 1 ? stitched(tokens(scaled, kept), 1) : tiled(picture, scaled, kept);
  }

  private String tiled(String picture, String scaled, String kept) {
    String overview =
        PictureEmbedding.resized(
            graph, picture, PATCH * tiles.tileRows(), PATCH * tiles.tileColumns());
    String keptOfOverview = outsidePadding(overview, tiles.tileRows(), tiles.tileColumns());
    // With a copy of the blocks for each tile, ONNX Runtime would also copy their weights.
    String all =
        graph.scan(
            List.of(
                graph.concat(0, overview, cut(scaled, 3, PATCH)),
                graph.concat(0, keptOfOverview, cut(kept, 1, 1))),
            tile -> tokens(tile.get(0), tile.get(1)));
    String enlarged =
        graph.add(
            "Resize",
            List.of(
                stitched(graph.slice(all, 0, 0, 1), 1),
                "",
                "",
                graph.integers(1, WIDTH, tiles.rows(), tiles.columns())),
            OnnxAttribute.of("mode", "linear"));
    String details = stitched(graph.slice(all, 0, 1, tiles.passes()), tiles.count());
    String mean = graph.apply("Mul", kept, graph.scalar(0.5));
    return graph.apply("Mul", graph.apply("Add", details, enlarged), mean);
  }

  /**
   * Cuts (1, channel, row, column) into (tile, channel, row, column).
   *
   * @param step the rows and columns of one token
   */
  private String cut(String planes, long channels, long step) {
    long rows = step * tiles.tileRows();
    long columns = step * tiles.tileColumns();
    String grid = graph.reshape(planes, channels, tiles.count(), rows, tiles.count(), columns);
    return graph.reshape(graph.transpose(grid, 1, 3, 0, 2, 4), -1, channels, rows, columns);
  }

  /** Joins the tokens of count x count tiles to a map of shape (1, channel, row, column). */
  private String stitched(String tokens, long count) {
    String grid = graph.reshape(tokens, count, count, tiles.tileRows(), tiles.tileColumns(), WIDTH);
    String inRows = graph.reshape(graph.transpose(grid, 0, 2, 1, 3, 4), -1, WIDTH);
    return graph.reshape(
        graph.transpose(inRows, 1, 0),
        1,
        WIDTH,
        count * tiles.tileRows(),
        count * tiles.tileColumns());
  }

  /** Returns a row for each token of one tile. Those that are not kept are 0. */
  private String tokens(String tile, String kept) {
    int rows = PATCH * tiles.tileRows();
    int columns = PATCH * tiles.tileColumns();
    String flat = graph.reshape(kept, tiles.tokensOfTile());
    List<String> states =
        new Dinov2Graph(weights, rows, columns)
            .hiddenStates(
                PictureEmbedding.standardized(graph, graph.reshape(tile, 1, 3, rows, columns)),
                graph.cast(flat, TensorType.BOOL),
                BLOCKS);
    String sum = graph.add("Sum", states.stream().map(this::normalized).toList());
    // The kept tokens follow the class token.
    String places = graph.apply("CumSum", graph.cast(flat, TensorType.INT64), graph.integers(0));
    return graph.apply("Mul", graph.apply("Gather", sum, places), graph.reshape(flat, -1, 1));
  }

  private String normalized(String tokens) {
    float[] ones = new float[WIDTH];
    Arrays.fill(ones, 1);
    return graph.apply(
        "Clip",
        graph.apply("LayerNormalization", tokens, graph.row(ones)),
        graph.scalar(-CLIP),
        graph.scalar(CLIP));
  }

  /**
   * Returns 0 for the tokens in the bands of one colour that pad a picture, and else 1, in the
   * shape (1, 1, rows, columns). Skipping those saves a third of the time where upright and wide
   * photos are mixed.
   */
  private String outsidePadding(String planes, int rows, int columns) {
    String corner = graph.slice(graph.slice(planes, 2, 0, 1), 3, 0, 1);
    String differences =
        graph.reshape(
            graph.apply("Abs", graph.apply("Sub", planes, corner)), 3, rows, PATCH, columns, PATCH);
    String ofTokens = graph.apply("ReduceMax", differences, graph.integers(0, 2, 4));
    String ofRows = graph.apply("ReduceMax", ofTokens, graph.integers(3));
    String ofColumns = graph.apply("ReduceMax", ofTokens, graph.integers(1));
    String differs =
        graph.apply("Greater", graph.apply("Min", ofRows, ofColumns), graph.scalar(SAME_COLOUR));
    return graph.reshape(graph.cast(differs, TensorType.FLOAT), 1, 1, rows, columns);
  }
}
