package io.trainyard.engine.familiarity;

import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;
import java.util.Arrays;
import java.util.List;

/** Consecutive numbers of an item, such as its embedding. */
public record ItemPart(int from, int size) implements ItemView {

  public ItemPart {
    Familiarity.require(from >= 0 && size > 0);
  }

  @Override
  public boolean fits(ItemShape input) {
    return (long) from + size <= input.size();
  }

  @Override
  public float[] of(float[] item) {
    return Arrays.copyOfRange(item, from, from + size);
  }

  @Override
  public String addTo(OnnxGraph graph, String items) {
    return graph.add(
        "Slice",
        List.of(
            items, graph.integers(from), graph.integers((long) from + size), graph.integers(1)));
  }
}
