package io.trainyard.client.compare;

import io.trainyard.client.compare.NetworkComparison.Difference;
import io.trainyard.contract.model.LayerView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Finds the layers that several networks have in common, and lists what lies between them. */
final class LayerAlignment {
  /** A layer, or a residual block as a whole. */
  private record Part(String name, String text) {}

  private LayerAlignment() {}

  static List<Difference> differences(Map<String, List<LayerView>> tables) {
    Map<String, Deque<Part>> rest = new LinkedHashMap<>();
    tables.forEach((id, table) -> rest.put(id, parts(table)));
    List<String> shared =
        rest.values().stream()
            .map(parts -> parts.stream().map(Part::text).toList())
            .reduce(LayerAlignment::longestCommonSubsequence)
            .orElse(List.of());
    Map<Map<String, String>, List<String>> places = new LinkedHashMap<>();
    String after = "input";
    for (String text : shared) {
      Map<String, String> between = new LinkedHashMap<>();
      rest.forEach((id, parts) -> between.put(id, takeUpTo(text, parts)));
      if (between.values().stream().anyMatch(layers -> !layers.isEmpty())) {
        places.computeIfAbsent(between, any -> new ArrayList<>()).add(after);
      }
      after = rest.values().iterator().next().getFirst().name();
      rest.values().forEach(Deque::removeFirst);
    }
    // Only the network of a script can end with another layer than the output.
    if (rest.values().stream().anyMatch(parts -> !parts.isEmpty())) {
      Map<String, String> last = new LinkedHashMap<>();
      rest.forEach((id, parts) ->
          last.put(id, parts.stream().map(Part::text).collect(Collectors.joining(", "))));
      places.computeIfAbsent(last, any -> new ArrayList<>()).add(after);
    }
    return places.entrySet().stream()
        .map(place -> new Difference(place.getValue(), place.getKey()))
        .toList();
  }

  private static Deque<Part> parts(List<LayerView> table) {
    return table.stream()
        .filter(layer -> layer.block() == null)
        .map(layer -> new Part(layer.name(), textOf(layer, table)))
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private static String textOf(LayerView layer, List<LayerView> table) {
    String inner =
        table.stream()
            .filter(other -> layer.name().equals(other.block()) && !other.shortcut())
            .map(LayerView::text)
            .collect(Collectors.joining(", "));
    if (layer.kind().equals("output")) {
      return layer.kind();
    }
    return inner.isEmpty() ? layer.text() : layer.text() + "(" + inner + ")";
  }

  private static String takeUpTo(String text, Deque<Part> parts) {
    StringJoiner taken = new StringJoiner(", ");
    while (!parts.getFirst().text().equals(text)) {
      taken.add(parts.removeFirst().text());
    }
    return taken.toString();
  }

  private static List<String> longestCommonSubsequence(List<String> a, List<String> b) {
    int[][] length = new int[a.size() + 1][b.size() + 1];
    for (int i = a.size() - 1; i >= 0; i--) {
      for (int j = b.size() - 1; j >= 0; j--) {
        length[i][j] =
            a.get(i).equals(b.get(j))
                ? length[i + 1][j + 1] + 1
                : Math.max(length[i + 1][j], length[i][j + 1]);
      }
    }
    List<String> common = new ArrayList<>();
    for (int i = 0, j = 0; length[i][j] > 0; ) {
      if (a.get(i).equals(b.get(j))) {
        common.add(a.get(i++));
        j++;
      } else if (length[i + 1][j] >= length[i][j + 1]) {
        i++;
      } else {
        j++;
      }
    }
    return common;
  }
}
