package io.trainyard.desktop.text;

import io.trainyard.contract.dataset.DatasetManifest;
import java.util.List;
import java.util.stream.Collectors;

/** Says what one item of a dataset consists of. */
public final class ItemShapeTexts {
  private ItemShapeTexts() {}

  /** The kind and the shape are those of the manifest. */
  public static String of(Translations texts, String kind, List<Integer> shape, int textColumns) {
    return switch (kind) {
      case DatasetManifest.TABULAR_CLASSIFICATION ->
          TableInputTexts.of(texts, shape.get(0), textColumns);
      case DatasetManifest.SERIES_CLASSIFICATION ->
          texts.get("datasets.recordingShape", shape.get(0), shape.get(1));
      default -> shape.stream().limit(2).map(String::valueOf).collect(Collectors.joining(" × "));
    };
  }
}
