package io.trainyard.client;

import java.util.List;

/**
 * Selects what to export.
 *
 * @param runs ids of runs
 * @param models ids of models, or ids of the runs that trained them
 * @param datasets names or ids of datasets
 * @param withDatasets whether to export the datasets of the runs too
 * @param withIds whether datasets keep the columns that Trainyard has left out, such as names
 */
public record Export(
    List<String> runs,
    List<String> models,
    List<String> datasets,
    boolean withDatasets,
    boolean withIds) {
  public Export {
    runs = List.copyOf(runs);
    models = List.copyOf(models);
    datasets = List.copyOf(datasets);
  }
}
