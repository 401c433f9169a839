package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.model.LayerView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code watch} has seen at one step, besides the statistics of the layers.
 *
 * @param layers in the order in which they were called; null if they are the same as before
 * @param learningRate the highest of the optimizer's groups
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptProbe(
    @Nullable List<Integer> inputShape,
    @Nullable List<LayerView> layers,
    @Nullable Double learningRate,
    @Nullable ScriptStep step) {}
