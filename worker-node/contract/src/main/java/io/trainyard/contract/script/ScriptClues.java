package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.script.ScriptStep.Input;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one step shows of the mistakes with which a script still trains, but worse. Each {@code
 * place} is a line of the script, as {@code train.py:12}.
 *
 * @param validation the latest since the measurement before, if {@code watch} has looked at one
 * @param schedule null unless a scheduler of a known length was stepped beside this step
 * @param equalUnits a hidden layer whose units all have the same weights
 * @param continued whether the weights looked trained at the first measurement
 * @param environment whether the script has imported a library for reinforcement learning
 * @param severalOptimizers whether another optimizer steps, too, as in a GAN
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptClues(
    @Nullable Loss loss,
    @Nullable Validation validation,
    @Nullable Schedule schedule,
    @Nullable Decay decay,
    @Nullable Unlisted unlisted,
    @Nullable String equalUnits,
    boolean continued,
    boolean environment,
    boolean severalOptimizers) {

  /**
   * The end of the autograd graph.
   *
   * @param kind {@code classes}, {@code binary}, {@code regression}, or {@code values} for
   *     Q-learning; null for a loss that the script computes by itself
   * @param broadcast n if n outputs are compared with n targets each, else 0
   * @param rectified whether the logits come from a ReLU
   * @param copiesInput whether the targets are the tokens of the input
   * @param bound {@code relu}, {@code sigmoid}, {@code softmax} or {@code tanh}
   * @param unreachable the share of a regression's targets that lie outside that function's range
   * @param unexplained a regression's squared error, divided by the variance of its targets
   * @param place of the odd operation if that is known, else of the backward pass
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Loss(
      @Nullable String kind,
      int broadcast,
      boolean rectified,
      boolean copiesInput,
      @Nullable String bound,
      double unreachable,
      @Nullable Double unexplained,
      @Nullable Labels labels,
      @Nullable String place) {}

  /** The labels of a step, in which {@code runs} counts the stretches of equal ones. */
  public record Labels(int items, int classes, int runs, int first) {}

  /**
   * Passes through the model that do not train it.
   *
   * @param named whether the calling function has a name such as {@code test} or {@code evaluate}
   * @param pause at least so many steps have had no such pass before it
   * @param training whether the model was in training mode
   * @param active a layer that has dropped units, or used the statistics of the batch
   * @param shape of one item
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Validation(
      boolean named,
      long pause,
      boolean training,
      @Nullable String active,
      int items,
      List<Integer> shape,
      @Nullable Input input,
      @Nullable String place) {
    public Validation {
      shape = List.copyOf(shape);
    }
  }

  /** A scheduler that has taken {@code steps}, and is set up for {@code span} of them. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Schedule(String scheduler, long steps, long span, @Nullable String place) {
    public Schedule {
      Objects.requireNonNull(scheduler);
    }
  }

  /**
   * The weight decay in the median layer.
   *
   * @param coupled whether it is added to the gradient, unlike that of AdamW
   * @param share its size, divided by that of the gradient if it is coupled, else of the update
   * @param size of the weights, divided by that at the first measurement
   */
  public record Decay(double rate, boolean coupled, double share, double size) {}

  /** A plain list or dict of layers that get gradients, and that no optimizer has. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Unlisted(String attribute, @Nullable String place) {
    public Unlisted {
      Objects.requireNonNull(attribute);
    }
  }
}
