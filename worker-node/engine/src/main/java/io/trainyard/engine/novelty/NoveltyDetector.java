package io.trainyard.engine.novelty;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.model.UnfamiliarCell;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A bounded summary of the training data, without any of its items, by which unfamiliar
 * (out-of-distribution) items are recognised. Immutable.
 *
 * @param columns for the columns of a table besides its texts
 * @param prototypes for pictures, recordings and texts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NoveltyDetector(@Nullable ColumnRanges columns, @Nullable Prototypes prototypes) {

  public NoveltyDetector {
    require(columns != null || prototypes != null);
  }

  /**
   * What the test says about an item.
   *
   * @param cells the first few that make a row unfamiliar
   */
  public record Novelty(boolean unfamiliar, List<UnfamiliarCell> cells) {}

  /** Whether this can judge the items of a model; a summary from a file may be of another one. */
  public boolean fits(ItemShape input, List<InputColumn> inputs) {
    return (columns == null || columns.fits(inputs, input))
        && (prototypes == null || prototypes.view().fits(input));
  }

  /** Judges the numbers that a network receives for an item. */
  public Novelty check(float[] item, List<InputColumn> inputs) {
    List<UnfamiliarCell> cells = columns == null ? List.of() : columns.outside(item, inputs);
    return new Novelty(!cells.isEmpty() || (prototypes != null && prototypes.isFar(item)), cells);
  }

  /**
   * Adds the same test to a graph.
   *
   * @param items one row of numbers for each item, in the item's order
   * @return a truth value for each item
   */
  public String addTo(OnnxGraph graph, String items, List<InputColumn> inputs) {
    List<String> tests = new ArrayList<>();
    if (columns != null) {
      tests.add(columns.addTo(graph, items, inputs));
    }
    if (prototypes != null) {
      tests.add(prototypes.addTo(graph, items));
    }
    return tests.size() == 1 ? tests.get(0) : graph.add("Or", tests);
  }

  static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("the summary of the training data is impossible");
    }
  }

  static boolean allFinite(float[] values) {
    return IntStream.range(0, values.length).allMatch(i -> Float.isFinite(values[i]));
  }
}
