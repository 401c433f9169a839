package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import org.jspecify.annotations.Nullable;

/**
 * Whether a model type can train on a dataset, and the default hyperparameters for it.
 *
 * @param hyperparameters null if the model type cannot train on the dataset
 * @param reason why it cannot, as a sentence; null if it can
 * @param codedReason the same for other languages
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelDefaultsView(
    ModelType model,
    @Nullable Hyperparameters hyperparameters,
    @Nullable String reason,
    @Nullable CodedReason codedReason) {}
