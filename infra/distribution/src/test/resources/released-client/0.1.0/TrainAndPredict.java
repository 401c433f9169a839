import io.trainyard.client.PictureFile;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Trains on a table of fruits and classifies a row; then classifies a picture with another model.
 * The arguments are the dataset, that model and the file of the picture.
 */
final class TrainAndPredict {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    TaskRequest task = new TaskRequest(arguments[0], 3, 8, 0.01, 1L, null, null, null, null);
    String runId = client.runs().submit(ModelType.MLP, task).runId();
    Map<String, Object> seen = new HashMap<>(RunReport.of(client, runId));

    ItemRequest row = ItemRequest.ofRow(Map.of("colour", "yellow", "weight", 70));
    PictureFile picture = PictureFile.of(Files.readAllBytes(Path.of(arguments[2])));
    seen.put("row", client.models().predict(runId, row));
    seen.put("picture", client.models().predict(arguments[1], picture));
    return seen;
  }
}
