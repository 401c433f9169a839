package io.trainyard.engine.extension.detection.export;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.extension.detection.BoxDecoder;
import io.trainyard.engine.extension.detection.BoxGrid;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Does in an ONNX graph what {@link BoxGrid} and {@link BoxDecoder} do in Java, for one picture.
 *
 * @param picture the shape of the input, in whose pixels the boxes are
 */
record OnnxBoxDecoder(OnnxGraph graph, BoxGrid grid, ItemShape picture) {
  /** The names of tensors with one row for each box, the most probable first. */
  record Boxes(String classes, String probabilities, String corners) {}

  Boxes decode(String logits) {
    Boxes candidates =
        candidates(graph.reshape(logits, grid.classes() + BoxGrid.SIDES, grid.places()));
    String kept = unsuppressed(candidates);
    Boxes winners =
        new Boxes(
            graph.apply("Gather", candidates.classes, kept),
            graph.apply("Gather", candidates.probabilities, kept),
            graph.apply("Gather", candidates.corners, kept));
    return new Boxes(winners.classes, winners.probabilities, voted(winners, candidates));
  }

  /** Their number is fixed, so those below the lowest threshold stay, with a probability of 0. */
  private Boxes candidates(String logits) {
    String ofClasses = graph.reshape(graph.slice(logits, 0, 0, grid.classes()), -1);
    String all =
        graph.apply("Sigmoid", graph.apply("Add", ofClasses, graph.scalar(BoxGrid.LOGIT_OFFSET)));
    int count = Math.min(BoxDecoder.MAX_CANDIDATES, grid.classes() * grid.places());
    List<String> best = graph.addWithTwoOutputs("TopK", all, graph.integers(count));
    String reaches =
        graph.apply("GreaterOrEqual", best.get(0), graph.scalar(PredictedObjects.MIN_THRESHOLD));
    String places = graph.integers(grid.places());
    return new Boxes(
        graph.apply("Div", best.get(1), places),
        graph.apply("Where", reaches, best.get(0), graph.scalar(0)),
        graph.apply("Gather", cornersOfPlaces(logits), graph.apply("Mod", best.get(1), places)));
  }

  private String cornersOfPlaces(String logits) {
    String sides =
        graph.transpose(
            graph.slice(logits, 0, grid.classes(), grid.classes() + BoxGrid.SIDES), 1, 0);
    String shifted = graph.apply("Add", sides, graph.scalar(BoxGrid.LOG_DISTANCE_OFFSET));
    String distances =
        graph.apply("Exp", graph.apply("Min", shifted, graph.scalar(BoxGrid.MAX_LOG_DISTANCE)));
    float[] centres = new float[grid.places() * BoxGrid.SIDES];
    for (int i = 0; i < centres.length; i++) {
      centres[i] = (float) (i % 2 == 0 ? grid.x(i / BoxGrid.SIDES) : grid.y(i / BoxGrid.SIDES));
    }
    String corners =
        graph.apply(
            "Add",
            graph.floats(List.of(grid.places(), BoxGrid.SIDES), centres),
            graph.apply("Mul", distances, graph.row(-1, -1, 1, 1)));
    float across = (float) (picture.length(1) / grid.frame().width());
    float down = (float) (picture.length(0) / grid.frame().height());
    return graph.apply("Mul", corners, graph.row(across, down, across, down));
  }

  /** Returns the indices of the candidates that non-maximum suppression keeps, in their order. */
  private String unsuppressed(Boxes candidates) {
    String classes =
        graph.reshape(graph.integers(LongStream.range(0, grid.classes()).toArray()), 1, -1, 1);
    String scores =
        graph.apply(
            "Where",
            graph.apply("Equal", classes, candidates.classes),
            candidates.probabilities,
            graph.scalar(0));
    String selected =
        graph.apply(
            "NonMaxSuppression",
            graph.reshape(candidates.corners, 1, -1, BoxGrid.SIDES),
            scores,
            graph.integers(PredictedObjects.MAX_BOXES),
            graph.row(BoxDecoder.OVERLAP),
            graph.row(0));
    // A row is the picture, the class and the candidate, and Unique sorts.
    return graph.slice(
        graph.apply("Unique", graph.columns(selected, 2)), 0, 0, PredictedObjects.MAX_BOXES);
  }

  /** The matrices have a row for each winner and a column for each candidate. */
  private String voted(Boxes winners, Boxes candidates) {
    List<String> ofWinners = sides(winners.corners, 1);
    List<String> ofCandidates = sides(graph.transpose(candidates.corners, 1, 0), 0);
    String shared =
        area(
            IntStream.range(0, BoxGrid.SIDES)
                .mapToObj(side ->
                    graph.apply(
                        side < 2 ? "Max" : "Min", ofWinners.get(side), ofCandidates.get(side)))
                .toList());
    String union =
        graph.apply("Sub", graph.apply("Add", area(ofWinners), area(ofCandidates)), shared);
    String overlaps =
        graph.apply(
            "Greater", shared, graph.apply("Mul", union, graph.scalar(BoxDecoder.VOTING_OVERLAP)));
    String sameClass =
        graph.apply(
            "Equal",
            graph.apply("Unsqueeze", winners.classes, graph.integers(1)),
            candidates.classes);
    String squares = graph.apply("Mul", candidates.probabilities, candidates.probabilities);
    String weights =
        graph.apply("Where", graph.apply("And", overlaps, sameClass), squares, graph.scalar(0));
    String totals = graph.apply("ReduceSum", weights, graph.integers(1));
    return graph.apply("Div", graph.apply("MatMul", weights, candidates.corners), totals);
  }

  private List<String> sides(String corners, int axis) {
    return IntStream.range(0, BoxGrid.SIDES)
        .mapToObj(side -> graph.slice(corners, axis, side, side + 1))
        .toList();
  }

  private String area(List<String> sides) {
    return graph.apply(
        "Mul",
        graph.apply("Relu", graph.apply("Sub", sides.get(2), sides.get(0))),
        graph.apply("Relu", graph.apply("Sub", sides.get(3), sides.get(1))));
  }
}
