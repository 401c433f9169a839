package io.trainyard.contract.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.score.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The network of a run, and how it has learned so far.
 *
 * @param inputShape (values), (channels, time steps) or (channels, height, width); empty without
 *     layers
 * @param layers empty if both the dataset and the model are gone, or if the settings give no
 *     network
 * @param samples oldest first; empty for a run of Trainyard 0.5.0 or older
 * @param findings what keeps the network from learning, the cause first
 */
public record RunNetwork(
    String runId,
    List<Integer> inputShape,
    List<LayerView> layers,
    List<NetworkSample> samples,
    List<Finding> findings) {
  public RunNetwork {
    inputShape = List.copyOf(inputShape);
    layers = List.copyOf(layers);
    samples = List.copyOf(samples);
    findings = List.copyOf(findings);
  }

  /** Returns the sample whose figures the findings quote. */
  public Optional<NetworkSample> citedSample() {
    return findings.stream()
        .flatMap(
            finding -> samples.stream().filter(it -> it.iteration() == finding.citedIteration()))
        .findFirst();
  }
}
