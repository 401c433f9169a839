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
 * Recognises unfamiliar (out-of-distribution) items from a small summary of the training data,
 * which contains none of its items. It is immutable, and model files store it under these names.
 *
 * @param columns checks the columns of a table other than its texts
 * @param prototypes checks pictures, sounds, recordings and texts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NoveltyDetector(@Nullable ColumnRanges columns, @Nullable Prototypes prototypes) {

  public NoveltyDetector {
    require(columns != null || prototypes != null);
  }

  /**
   * The result for one item.
   *
   * @param cells the first few cells that make a row unfamiliar
   */
  public record Novelty(boolean unfamiliar, List<UnfamiliarCell> cells) {}

  /**
   * Returns whether this fits the items of a model. A detector from a file may belong to another
   * model.
   */
  public boolean fits(ItemShape input, List<InputColumn> inputs) {
    return (columns == null || columns.fits(inputs, input))
        && (prototypes == null || prototypes.view().fits(input));
  }

  /** Checks the features that a network receives for an item. */
  public Novelty check(float[] item, List<InputColumn> inputs) {
    List<UnfamiliarCell> cells = columns == null ? List.of() : columns.outside(item, inputs);
    return new Novelty(!cells.isEmpty() || (prototypes != null && prototypes.isFar(item)), cells);
  }

  /**
   * Adds the same check to an ONNX graph.
   *
   * @param items a tensor with one row of features for each item, in the item's own order
   * @return a boolean tensor with one value for each item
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
