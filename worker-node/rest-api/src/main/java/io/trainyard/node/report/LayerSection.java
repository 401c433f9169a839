package io.trainyard.node.report;

import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.contract.model.LayerView;
import java.util.List;
import java.util.stream.Collectors;

record LayerSection(List<LayerView> layers) {
  record Row(String name, String text, String shape, String parameters) {}

  List<Row> rows() {
    return layers.stream().map(LayerSection::row).toList();
  }

  /** The layers of a residual block have rows of their own. */
  private static Row row(LayerView layer) {
    return new Row(
        layer.name(),
        layer.kind().equals("residual") ? layer.kind() : layer.text(),
        layer.outputShape().stream().map(String::valueOf).collect(Collectors.joining(" × ")),
        NumberFormats.ENGLISH.integer(layer.parameters()));
  }
}
