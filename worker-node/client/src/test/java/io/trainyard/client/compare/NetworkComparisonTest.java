package io.trainyard.client.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.LayerView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NetworkComparisonTest {
  @Test
  void namesADifferenceThatRecursOnce() {
    assertThat(differences("dense 8, sigmoid, dense 8, sigmoid", "dense 8, relu, dense 8, relu"))
        .containsExactly("[dense1, dense2]: sigmoid | relu");
  }

  @Test
  void anInsertedLayerDoesNotShiftTheOthers() {
    assertThat(
            differences(
                "conv 8, relu, dense 16, relu",
                "conv 8, batchnorm, relu, dense 16, relu",
                "whiten, conv 8, relu, dense 16, relu, dropout 0.5"))
        .containsExactly(
            "[input]:  |  | whiten", "[conv1]:  | batchnorm | ", "[relu2]:  |  | dropout 0.5");
  }

  @Test
  void showsAResidualBlockAsAWhole() {
    assertThat(differences("conv 8, residual, +conv 8, +relu", "conv 8, conv 8, relu"))
        .containsExactly("[conv1]: residual(conv 8, relu) | conv 8, relu");
  }

  @Test
  void equalLayersAndUnknownOnesHaveNoDifference() {
    assertThat(differences("dense 8, relu", "dense 8, relu")).isEmpty();
    assertThat(NetworkComparison.of(Map.of("a", table("dense 8, relu"), "b", List.of())))
        .isEqualTo(new NetworkComparison(Map.of("a", 30L), List.of()));
  }

  private static List<String> differences(String... networks) {
    Map<String, List<LayerView>> tables = new LinkedHashMap<>();
    Stream.of(networks).forEach(layers -> tables.put("run" + tables.size(), table(layers)));
    return NetworkComparison.of(tables).differences().stream()
        .map(it -> it.after() + ": " + String.join(" | ", it.layers().values()))
        .toList();
  }

  /** A layer with a plus lies in the residual block. Each layer has 10 parameters. */
  private static List<LayerView> table(String layers) {
    Map<String, Integer> counts = new HashMap<>();
    List<LayerView> table = new ArrayList<>();
    for (String entry : (layers + ", output").split(", ", -1)) {
      String text = entry.replace("+", "");
      String kind = text.split(" ", -1)[0];
      String name = kind + counts.merge(kind, 1, Integer::sum);
      String block = entry.startsWith("+") ? "residual1" : null;
      table.add(new LayerView(name, kind, text, null, block, false, List.of(8), 10, 0));
    }
    return table;
  }
}
