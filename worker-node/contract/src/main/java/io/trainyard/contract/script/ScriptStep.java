package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a training loop has done from one step of its optimizer to the next.
 *
 * @param optimizer the name of its class, if one is known
 * @param stepped false if {@code watch} has given up waiting for the step
 * @param forwardPasses those before the first backward pass; 0 for a compiled model
 * @param freshPasses the backward passes that have found the gradients empty
 * @param gradientsLost whether the gradients of the last backward pass were gone at the step
 * @param evaluating the first dropout or batch norm of a model that trains in evaluation mode
 * @param idle the layers whose weights the step could not change
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptStep(
    @Nullable String optimizer,
    boolean stepped,
    int forwardPasses,
    int backwardPasses,
    int freshPasses,
    boolean gradientsLost,
    @Nullable String evaluating,
    List<IdleLayer> idle,
    @Nullable Input input,
    @Nullable Output output,
    @Nullable ScriptClues clues) {
  public ScriptStep {
    idle = List.copyOf(idle);
  }

  /**
   * A layer that does not learn, on purpose or not.
   *
   * @param reason {@code frozen}, {@code not_in_optimizer} or {@code no_gradient}
   * @param initialWeights whether they look as PyTorch draws them for a new layer
   */
  public record IdleLayer(String layer, String reason, boolean initialWeights) {
    public IdleLayer {
      Objects.requireNonNull(layer);
      Objects.requireNonNull(reason);
    }
  }

  /** What the first layer with weights has received. The figures are NaN unless it was finite. */
  public record Input(String layer, double mean, double deviation) {
    public Input {
      Objects.requireNonNull(layer);
    }
  }

  /**
   * The output of the model, and the loss that its gradient shows.
   *
   * @param function {@code softmax}, {@code log_softmax} or {@code sigmoid}, if that came last
   * @param loss {@code cross_entropy}, {@code nll_loss}, or {@code binary_cross_entropy} with
   *     logits
   * @param logProbabilities for {@code nll_loss}, whether it has got such
   * @param shareOfGuessing that loss of the batch, divided by the loss of guessing its labels
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Output(
      @Nullable String function,
      @Nullable String loss,
      @Nullable Boolean logProbabilities,
      @Nullable Double shareOfGuessing) {}
}
