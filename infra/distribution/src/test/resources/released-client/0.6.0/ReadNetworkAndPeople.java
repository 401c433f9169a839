import io.trainyard.client.TrainyardClient;
import java.util.Map;

/** Reads the people, and the layers and filters of the run in the argument. */
final class ReadNetworkAndPeople {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    return Map.of(
        "me", client.people().me(),
        "people", client.people().listWithStorage(),
        "network", client.runs().network(arguments[0]),
        "filters", client.explanations().filters(arguments[0]));
  }
}
