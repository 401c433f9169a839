package io.trainyard.engine.model;

import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.Estimate;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored values of a trained model, for exports to other formats. It cannot predict.
 *
 * @param networks the parameters of each network in DL4J's flat order, as little-endian floats
 * @param trees the trees beside each network
 * @param familiarity the novelty detector; null if the model has none
 * @param threshold the decision {@link Threshold}; null if the more probable class wins
 * @param estimate the verdict, whose caveat and sums a README repeats; null if not measured
 */
public record ModelParameters(
    ModelProvenance provenance,
    List<ByteBuffer> networks,
    List<BlendedTrees> trees,
    @Nullable NoveltyDetector familiarity,
    @Nullable Double threshold,
    @Nullable Estimate estimate) {

  public ModelParameters with(ModelProvenance other) {
    return new ModelParameters(other, networks, trees, familiarity, threshold, estimate);
  }

  /** Sets the decision threshold of a binary classifier. Other models ignore it. */
  public ModelParameters withThreshold(@Nullable Double stored) {
    return new ModelParameters(
        provenance,
        networks,
        trees,
        familiarity,
        provenance.classes() == 2 ? stored : null,
        estimate);
  }
}
