package io.trainyard.node.dataset.loading;

/** Called by the loading thread after each loaded chunk. An exception from it ends the loading. */
@FunctionalInterface
public interface LoadProgressListener {
  void loaded(int chunks, int total);
}
