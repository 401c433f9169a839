package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One layer of a network.
 *
 * @param name unique in its network, such as {@code conv2}
 * @param kind the first word of its text, or {@code output} for the last layer
 * @param text the layer as users write it, such as {@code conv 32 stride 2}
 * @param number its place in the hyperparameter {@code layers}, from 1 and in the order of writing;
 *     null for a layer that Trainyard adds, such as the output layer
 * @param block the name of the residual block in which it lies, whose row comes before it
 * @param shortcut whether it belongs to that block's shortcut
 * @param outputShape (values), (channels, time steps) or (channels, height, width)
 * @param parameters its own, with the frozen ones and the running statistics of batch norm
 * @param multiplyAdds its own, in the forward pass of one item
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LayerView(
    String name,
    String kind,
    String text,
    @Nullable Integer number,
    @Nullable String block,
    boolean shortcut,
    List<Integer> outputShape,
    long parameters,
    long multiplyAdds) {
  public LayerView {
    outputShape = List.copyOf(outputShape);
  }
}
