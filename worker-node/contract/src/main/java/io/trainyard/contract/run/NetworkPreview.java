package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.model.LayerView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network that a submission would train. If there is a problem, only the parts that could be
 * determined are filled; the others are null, empty or 0.
 *
 * @param model the given model type, or the one that the master would choose
 * @param hyperparameters those of the request, with the dataset's defaults for the rest
 * @param layers the hidden layers as the hyperparameter {@code layers} takes them, also if they
 *     come from {@code units}, {@code filters} or a preset
 * @param inputShape (values), (channels, time steps) or (channels, height, width)
 * @param table all layers in order, with those that Trainyard adds
 * @param parameters of all layers
 * @param multiplyAdds in the forward pass of one item
 * @param expectedSeconds about how long it takes with the free computers, without waiting and
 *     downloads
 * @param problem why a submission would be refused; null if it would be accepted
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NetworkPreview(
    @Nullable ModelType model,
    @Nullable Hyperparameters hyperparameters,
    String layers,
    List<Integer> inputShape,
    List<LayerView> table,
    long parameters,
    long multiplyAdds,
    long expectedSeconds,
    @Nullable Problem problem) {
  public NetworkPreview {
    inputShape = List.copyOf(inputShape);
    table = List.copyOf(table);
  }

  /** A preview of settings from which no network can be made. */
  public static NetworkPreview refused(
      @Nullable ModelType model, @Nullable Hyperparameters hyperparameters, Problem problem) {
    return new NetworkPreview(model, hyperparameters, "", List.of(), List.of(), 0, 0, 0, problem);
  }

  /** Returns whether the run follows the clock. It gets no time where that would have no effect. */
  public boolean hasTimeBudget() {
    return hyperparameters != null && TimeText.secondsOf(hyperparameters) > 0;
  }
}
