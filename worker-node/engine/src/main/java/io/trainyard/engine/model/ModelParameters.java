package io.trainyard.engine.model;

import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.Sums;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.trees.BlendedTrees;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A trained model without a network that could compute, for exports to other formats.
 *
 * @param networks the parameters of each network in DL4J's flat order, as little-endian floats
 * @param trees one for each network
 * @param familiarity null if the model has no test for unfamiliar items
 * @param threshold see {@link Threshold}; null if the more probable class wins
 * @param sums those of the verdict; null if it has none
 */
public record ModelParameters(
    ModelProvenance provenance,
    List<ByteBuffer> networks,
    List<BlendedTrees> trees,
    @Nullable NoveltyDetector familiarity,
    @Nullable Double threshold,
    @Nullable Sums sums) {

  public ModelParameters(
      ModelProvenance provenance,
      List<ByteBuffer> networks,
      List<BlendedTrees> trees,
      @Nullable NoveltyDetector familiarity,
      @Nullable Double threshold) {
    this(provenance, networks, trees, familiarity, threshold, null);
  }

  /** Only a model of two classes takes it. */
  public ModelParameters withThreshold(@Nullable Double stored) {
    return new ModelParameters(
        provenance, networks, trees, familiarity, provenance.classes() == 2 ? stored : null, sums);
  }
}
