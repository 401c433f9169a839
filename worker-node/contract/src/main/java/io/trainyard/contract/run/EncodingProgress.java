package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How far the workers are with the embeddings of a run's dataset.
 *
 * @param items the items whose embeddings are stored, also those of earlier runs
 * @param secondsLeft null until the first items are encoded
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EncodingProgress(long items, long totalItems, @Nullable Long secondsLeft) {}
