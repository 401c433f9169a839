import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.ItemFilter;
import java.nio.file.Path;
import java.util.Map;

/**
 * Lists pictures with the answers of their model, and asks a forecast for its totals. The arguments
 * are the two runs and the table of the forecast.
 */
final class ListItemsAndTotals {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    client = client.withUserAgent("released-client");
    String dataset = client.runs().find(arguments[0]).datasetId();
    ItemFilter flat = new ItemFilter("flat", null, null, null, null);
    ItemFilter answered = ItemFilter.ofModel(arguments[0], null);
    Path table = Path.of(arguments[2]);
    Map<String, Object> seen =
        Map.of(
            "items", client.datasets().listItems(dataset, flat, 1, 2),
            "labels", client.datasets().listLabels(dataset, answered, 0, 10_000),
            "versions", client.datasets().versions(dataset),
            "forecast",
                client.models().totals().predictTable(arguments[1], table, 1, (done, all) -> {}));
    return seen;
  }
}
