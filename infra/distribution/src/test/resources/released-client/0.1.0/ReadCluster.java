import io.trainyard.client.DatasetsClient;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.SearchesClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import java.util.HashMap;
import java.util.Map;

/** Lists and reads every run, model, dataset and search, and returns what it has understood. */
final class ReadCluster {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    Map<String, Object> seen =
        Map.of(
            "runs", runs(client),
            "models", models(client.models()),
            "datasets", datasets(client.datasets()),
            "searches", searches(client.searches()));
    return seen;
  }

  private static Map<String, Object> runs(TrainyardClient client) throws InterruptedException {
    Map<String, Object> seen = new HashMap<>();
    for (RunView run : client.runs().list(RunQuery.all(500)).runs()) {
      String id = run.runId();
      // Another test may have left a run that never ends.
      boolean ended = run.state().isTerminal();
      seen.put(id, ended ? RunReport.of(client, id) : Map.of("view", client.runs().find(id)));
    }
    return seen;
  }

  private static Map<String, Object> models(ModelsClient models) {
    Map<String, Object> seen = new HashMap<>();
    for (ModelView model : models.list().models()) {
      String id = model.id();
      seen.put(id, Map.of("view", models.find(id), "inputs", models.inputs(id)));
    }
    return seen;
  }

  private static Map<String, Object> datasets(DatasetsClient datasets) {
    Map<String, Object> seen = new HashMap<>();
    for (DatasetView dataset : datasets.list().datasets()) {
      String id = dataset.id();
      seen.put(
          dataset.name(),
          Map.of(
              "view", datasets.find(id),
              "defaults", datasets.defaults(id),
              "samples", datasets.samples(id).samples().size()));
    }
    return seen;
  }

  private static Map<String, Object> searches(SearchesClient searches) {
    Map<String, Object> seen = new HashMap<>();
    for (SearchView search : searches.list().searches()) {
      seen.put(search.searchId(), searches.find(search.searchId()));
    }
    return seen;
  }
}
