package io.trainyard.contract.model;

import java.util.List;

/**
 * All models or a page of them, newest first.
 *
 * @param total number of models on all pages
 */
public record ModelList(List<ModelView> models, int total) {
  public ModelList {
    models = List.copyOf(models);
  }

  /** A list of all models. */
  public static ModelList of(List<ModelView> models) {
    return new ModelList(models, models.size());
  }
}
