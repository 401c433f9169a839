package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All datasets, newest first.
 *
 * @param storing datasets that are being stored now
 * @param earlierVersions names such as {@code trash@1}, by the ids of versions that have later ones
 */
public record DatasetList(
    List<DatasetView> datasets,
    List<Storing> storing,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> earlierVersions) {

  public DatasetList(
      List<DatasetView> datasets,
      @Nullable List<Storing> storing,
      @Nullable Map<String, String> earlierVersions) {
    this.datasets = List.copyOf(datasets);
    this.storing = storing == null ? List.of() : List.copyOf(storing);
    this.earlierVersions = earlierVersions == null ? Map.of() : Map.copyOf(earlierVersions);
  }
}
