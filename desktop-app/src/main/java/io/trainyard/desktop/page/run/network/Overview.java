package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.score.Finding;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.text.Translations;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What the rows of the overview show.
 *
 * @param sample the statistics at the chosen iteration
 * @param axes those of the figures; empty if the run has no statistics
 * @param usual the range of usual update ratios
 */
record Overview(
    NetworkSample sample,
    Map<LayerFigure, ItemAxis> axes,
    AxisRange usual,
    List<Finding> findings) {
  static final Overview EMPTY =
      new Overview(new NetworkSample(0, List.of()), Map.of(), LayerFigure.USUAL_UPDATE, List.of());

  static Overview of(Translations texts, RunNetwork network, int index, AxisRange usual) {
    if (network.samples().isEmpty()) {
      return EMPTY;
    }
    Map<LayerFigure, ItemAxis> axes = new EnumMap<>(LayerFigure.class);
    for (LayerFigure figure : LayerFigure.values()) {
      axes.put(figure, figure.axis(texts, network.samples()));
    }
    return new Overview(network.samples().get(index), axes, usual, network.findings());
  }

  boolean isNamed(LayerGroup layer) {
    return findings.stream().anyMatch(layer::isNamedBy);
  }

  /** Whether the figure is the evidence of a finding. */
  boolean isEvidence(LayerFigure figure) {
    return findings.stream().anyMatch(figure::isEvidenceOf);
  }
}
