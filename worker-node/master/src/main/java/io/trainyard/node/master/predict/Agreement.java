package io.trainyard.node.master.predict;

import io.trainyard.contract.model.ItemPrediction;
import java.util.List;

/** Compares predictions with the labels that a file has. Not thread-safe. */
interface Agreement {
  void add(List<String> cells, ItemPrediction prediction);

  /** Returns empty if no item had a label. */
  List<String> notes();
}
