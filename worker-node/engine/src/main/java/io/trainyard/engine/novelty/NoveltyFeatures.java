package io.trainyard.engine.novelty;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.graph.OnnxGraph;

/** The numbers by which an item is compared with {@link Prototypes}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = FeatureSlice.class, name = "part"),
  @JsonSubTypes.Type(value = PictureSketch.class, name = "sketch"),
  @JsonSubTypes.Type(value = RecordingSketch.class, name = "recording"),
})
public sealed interface NoveltyFeatures permits FeatureSlice, PictureSketch, RecordingSketch {

  int size();

  /** Whether this is a view of items with this shape. */
  boolean fits(ItemShape input);

  /** Takes the numbers that a network receives, in the item's order. */
  float[] of(float[] item);

  /** The same in a graph, for a tensor with one row for each item. */
  String addTo(OnnxGraph graph, String items);
}
