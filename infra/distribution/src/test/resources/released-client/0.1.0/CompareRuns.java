import io.trainyard.client.compare.Comparison;
import io.trainyard.contract.codec.Json;
import java.util.List;

/** Prints the comparison of the runs whose ids are the arguments. */
final class CompareRuns {
  public static void main(String[] runIds) throws Exception {
    System.out.write(Json.bytes(Comparison.of(Cluster.connect().runs(), List.of(runIds))));
    System.out.flush();
  }
}
