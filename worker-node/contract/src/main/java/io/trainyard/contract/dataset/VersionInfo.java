package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The place of a dataset among the versions of its name.
 *
 * @param number from 2; the first version has no such record
 * @param parent the id of the version before, which may have been removed
 * @param addedBytes the stored bytes that it does not share with its parent; null in a manifest,
 *     and for versions that were made before 0.7.0 or imported
 */
public record VersionInfo(
    int number,
    String parent,
    VersionChanges changes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long addedBytes) {

  public VersionInfo adding(@Nullable Long bytes) {
    return new VersionInfo(number, parent, changes, bytes);
  }
}
