package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row of the overview: a layer with the activation and the dropout that follow it. */
record LayerGroup(List<LayerView> layers) {
  private static final Set<String> FOLLOWING =
      Set.of("relu", "gelu", "selu", "tanh", "sigmoid", "dropout");

  static List<LayerGroup> of(List<LayerView> table) {
    List<List<LayerView>> groups = new ArrayList<>();
    for (LayerView layer : table) {
      if (groups.isEmpty() || !follows(groups.getLast().get(0), layer)) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(layer);
    }
    return groups.stream().map(List::copyOf).map(LayerGroup::new).toList();
  }

  /** An activation after a residual block applies to its sum, and not to its last layer. */
  private static boolean follows(LayerView first, LayerView layer) {
    return FOLLOWING.contains(layer.kind())
        && !first.kind().equals("residual")
        && Objects.equals(first.block(), layer.block());
  }

  LayerView first() {
    return layers.get(0);
  }

  /** The layers as users write them, such as "dense 64, sigmoid". */
  String text() {
    return layers.stream().map(LayerView::text).collect(Collectors.joining(", "));
  }

  /** The name of the first layer, and those of the others that a finding names. */
  String name(List<Finding> findings) {
    return layers.stream()
        .map(LayerView::name)
        .filter(name ->
            name.equals(first().name())
                || findings.stream().anyMatch(it -> it.values().contains(name)))
        .collect(Collectors.joining(", "));
  }

  boolean isNamedBy(Finding finding) {
    return finding.values().stream().anyMatch(this::has);
  }

  private boolean has(Object name) {
    return layers.stream().anyMatch(layer -> layer.name().equals(name));
  }

  /** Returns the figure of the last layer that has it. */
  <T> Optional<T> read(NetworkSample sample, Function<LayerStatistics, @Nullable T> figure) {
    return sample.layers().stream()
        .filter(statistics -> has(statistics.layer()))
        .flatMap(statistics -> Stream.<T>ofNullable(figure.apply(statistics)))
        .reduce((earlier, later) -> later);
  }
}
