package io.trainyard.client.compare;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.model.LayerView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The sizes of the networks of some runs, and where their layers differ.
 *
 * @param parameters by run id; without the runs whose layers are unknown
 * @param differences from the input to the output; none unless the layers of all runs are known
 */
public record NetworkComparison(Map<String, Long> parameters, List<Difference> differences) {
  public static final NetworkComparison NONE = new NetworkComparison(Map.of(), List.of());

  /**
   * What the runs have between two layers that they all share.
   *
   * @param after the name of the shared layer before it in the first run, or {@code input}; several
   *     if the same difference recurs
   * @param layers by run id, as users write them; empty for a run that has none there
   */
  public record Difference(List<String> after, Map<String, String> layers) {}

  /** Reads and compares the networks. Blocking; failures are TrainyardExceptions. */
  public static NetworkComparison of(RunsClient runs, List<String> ids) {
    Map<String, List<LayerView>> tables = new LinkedHashMap<>();
    ids.forEach(id -> tables.put(id, runs.network(id).layers()));
    return of(tables);
  }

  static NetworkComparison of(Map<String, List<LayerView>> tables) {
    Map<String, Long> parameters = new HashMap<>();
    tables.forEach(
        (id, table) -> table.forEach(layer -> parameters.merge(id, layer.parameters(), Long::sum)));
    boolean known = parameters.size() == tables.size();
    return new NetworkComparison(
        parameters, known ? LayerAlignment.differences(tables) : List.of());
  }

  /** Returns whether the differences say all that this setting does. */
  public boolean replaces(Setting setting) {
    return LayerText.KEY.equals(setting.hyperparameter()) && !differences.isEmpty();
  }
}
