package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * About how long runs with the default settings take on a dataset, without waiting and downloads.
 *
 * @param recommendedSeconds for the recommended model, with the encoding of the items
 * @param fromScratchSeconds for each model type that can train on the dataset
 * @param fineTuningSeconds for each encoder that can be fine-tuned on it, after a run with that
 *     encoder
 * @param alone the same times on one computer, as for the trials of a search; null unless several
 *     computers are free
 */
public record ExpectedTimes(
    long recommendedSeconds,
    Map<ModelType, Long> fromScratchSeconds,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> fineTuningSeconds,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ExpectedTimes alone) {
  public ExpectedTimes {
    fromScratchSeconds = Collections.unmodifiableMap(new TreeMap<>(fromScratchSeconds));
    fineTuningSeconds =
        fineTuningSeconds == null
            ? Map.of()
            : Collections.unmodifiableMap(new TreeMap<>(fineTuningSeconds));
  }
}
