package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.internal.layers.LayerSpec;
import java.util.List;
import java.util.Optional;

/**
 * Finds where a new layer fits. A network has the layers for pictures or time steps first, and then
 * those for vectors. The master still checks the sizes.
 *
 * @param steps whether the input of the network has time steps
 */
record LayerPlace(LayerDraft draft, LayerSpec layer, boolean steps) {
  /** Adds the layer below a row, or as near to it as it fits; empty if it fits nowhere. */
  Optional<LayerDraft.Edit> addBelow(int wanted) {
    int first = isWhitened() ? 0 : -1;
    int last = layer instanceof LayerSpec.Whiten ? -1 : draft.rows().size() - 1;
    for (int i = 0; i < draft.rows().size(); i += draft.span(i).size()) {
      List<LayerSpec> span = draft.span(i).stream().map(LayerDraft.Row::layer).toList();
      if (givesVector(layer) && span.stream().anyMatch(LayerPlace::needsMap)) {
        first = i + span.size() - 1;
      }
      if (needsMap(layer) && span.stream().anyMatch(this::givesVector)) {
        last = Math.min(last, i - 1);
      }
    }
    int index = Math.min(last, wanted < first ? withActivation(first) : wanted);
    // The shortcut of a block cannot follow a change from pictures to vectors, nor every pooling.
    boolean nest =
        index == wanted
            && !(layer instanceof LayerSpec.Pool)
            && !(givesVector(layer) && index == first);
    return first > last
        ? Optional.empty()
        : Optional.of(draft.add(index, LayerDraft.parse(layer.text()).rows(), nest));
  }

  private boolean isWhitened() {
    return draft.rows().stream().anyMatch(row -> row.layer() instanceof LayerSpec.Whiten);
  }

  /** A layer that the user has not put there must not part another from its activation. */
  private int withActivation(int index) {
    boolean follows =
        index + 1 < draft.rows().size()
            && (draft.rows().get(index + 1).layer() instanceof LayerSpec.Activation
                || draft.rows().get(index + 1).layer() instanceof LayerSpec.BatchNorm);
    return follows ? withActivation(index + 1) : index;
  }

  /** Whether a layer needs a picture or time steps. */
  private static boolean needsMap(LayerSpec spec) {
    return spec instanceof LayerSpec.Conv
        || spec instanceof LayerSpec.Pool
        || spec instanceof LayerSpec.Whiten
        || spec instanceof LayerSpec.Lstm
        || spec instanceof LayerSpec.GlobalPool
        || (spec instanceof LayerSpec.Residual block
            && block.layers().stream().anyMatch(LayerPlace::needsMap));
  }

  private boolean givesVector(LayerSpec spec) {
    return spec instanceof LayerSpec.Dense
        || spec instanceof LayerSpec.Flatten
        || spec instanceof LayerSpec.GlobalPool
        || (steps && spec instanceof LayerSpec.BatchNorm)
        || (spec instanceof LayerSpec.Residual block
            && block.layers().stream().anyMatch(this::givesVector));
  }
}
