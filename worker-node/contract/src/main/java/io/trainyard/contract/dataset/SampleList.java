package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * Some items of a dataset.
 *
 * @param dataset id of the dataset
 * @param columns names of a table's columns; empty for pictures
 * @param positions of the samples in the test split, from 0; only for the test items of a model
 */
public record SampleList(
    String dataset,
    List<String> columns,
    List<ItemSample> samples,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> positions) {
  /** The most items that one request may ask for by position. */
  public static final int MAX_ASKED = 100;

  /** The longer side of pictures that are asked for by position, at most. */
  public static final int ASKED_PICTURE_SIDE = 256;

  public SampleList {
    columns = List.copyOf(columns);
    samples = List.copyOf(samples);
    positions = positions == null ? List.of() : List.copyOf(positions);
  }

  /** Creates a list without positions. */
  public static SampleList of(String dataset, List<String> columns, List<ItemSample> samples) {
    return new SampleList(dataset, columns, samples, List.of());
  }
}
