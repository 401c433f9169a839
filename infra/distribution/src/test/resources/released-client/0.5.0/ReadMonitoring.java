import io.trainyard.client.TrainyardClient;
import java.util.Map;

/** Reads the computers, the events, the storage, and the timeline of the run in the argument. */
final class ReadMonitoring {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    return Map.of(
        "computers", client.cluster().computers(),
        "events", client.cluster().events(),
        "timeline", client.cluster().timeline(arguments[0]),
        "storage", client.cluster().storage());
  }
}
