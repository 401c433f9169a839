import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.codec.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints a comparison for each argument, which has the ids of runs with commas between them. */
final class CompareRuns {
  public static void main(String[] arguments) throws Exception {
    var runs = Cluster.connect().runs();
    Map<String, Comparison> comparisons = new HashMap<>();
    for (String ids : arguments) {
      comparisons.put(ids, Comparison.of(runs, List.of(ids.split(","))));
    }
    System.out.write(Json.bytes(comparisons));
    System.out.flush();
  }
}
