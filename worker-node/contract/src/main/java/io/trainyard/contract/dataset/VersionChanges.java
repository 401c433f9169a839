package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a version differs from the one before, in numbers of items.
 *
 * @param copies new items that were skipped because the dataset has them already
 * @param classes new names of classes by their old ones
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VersionChanges(
    int corrected,
    int confirmed,
    int leftOut,
    int added,
    int copies,
    Map<String, String> classes,
    @Nullable String note) {
  public VersionChanges {
    // The map is sorted, because it is part of a manifest, whose hash is the dataset's id.
    classes = Collections.unmodifiableMap(new TreeMap<>(classes));
  }
}
