package io.trainyard.engine.explain;

import io.trainyard.data.item.ItemContent;

/**
 * Copies of an item, each with one part hidden (Zeiler and Fergus, 2014). This needs only
 * predictions, so it works for networks, encoders and trees alike. Immutable.
 */
public sealed interface Occlusion permits PictureOcclusion, WordOcclusion {
  int parts();

  ItemContent without(int part);
}
