package io.trainyard.engine.novelty;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;

/** Extracts the features by which an item is compared with the {@link Prototypes}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = FeatureSlice.class, name = "part"),
  @JsonSubTypes.Type(value = PictureSketch.class, name = "sketch"),
  @JsonSubTypes.Type(value = RecordingSketch.class, name = "recording"),
})
public sealed interface NoveltyFeatures permits FeatureSlice, PictureSketch, RecordingSketch {

  int size();

  /** Returns whether this can be applied to items of this shape. */
  boolean fits(ItemShape input);

  /** Extracts the features from an item as a network receives it, in the item's own order. */
  float[] of(float[] item);

  /** Adds the same computation to an ONNX graph, for a tensor with one row for each item. */
  String addTo(OnnxGraph graph, String items);
}
