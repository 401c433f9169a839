import io.trainyard.client.TrainyardClient;
import io.trainyard.client.compare.Comparison;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Returns a comparison for each argument, which has the ids of runs with commas between them. */
final class CompareRuns {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    var runs = client.runs();
    Map<String, Comparison> comparisons = new HashMap<>();
    for (String ids : arguments) {
      comparisons.put(ids, Comparison.of(runs, List.of(ids.split(","))));
    }
    return comparisons;
  }
}
