package io.trainyard.contract.run;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * About how long runs with the default settings take on a dataset, without waiting and downloads.
 *
 * @param recommendedSeconds for the recommended model, with the encoding of the items
 * @param fromScratchSeconds for each model type that can learn the dataset
 */
public record ExpectedTimes(long recommendedSeconds, Map<ModelType, Long> fromScratchSeconds) {
  public ExpectedTimes {
    fromScratchSeconds = Collections.unmodifiableMap(new TreeMap<>(fromScratchSeconds));
  }
}
