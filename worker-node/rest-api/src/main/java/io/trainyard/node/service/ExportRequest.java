package io.trainyard.node.service;

import java.util.List;

/**
 * What an export contains.
 *
 * @param models references as in {@link Models}; the runs that trained them are included
 * @param datasets names, ids or unique prefixes of ids
 * @param withDatasets whether to include the datasets that the runs were trained on
 * @param withIds whether datasets keep the columns that Trainyard has left out
 */
public record ExportRequest(
    List<String> runs,
    List<String> models,
    List<String> datasets,
    boolean withDatasets,
    boolean withIds) {
  public ExportRequest {
    runs = List.copyOf(runs);
    models = List.copyOf(models);
    datasets = List.copyOf(datasets);
  }
}
