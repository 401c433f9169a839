import io.trainyard.client.NewDataset;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the assessment of every model and the encoders, previews a table, and predicts a number.
 * The arguments are the file of that table, and a model that predicts from an area.
 */
final class ReadAssessments {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    Map<String, Object> assessments = new HashMap<>();
    for (ModelView model : client.models().list().models()) {
      assessments.put(model.id(), client.models().assessment(model.id()));
    }
    ItemRequest huge = ItemRequest.ofRow(Map.of("area", 90_000));
    Map<String, Object> seen =
        Map.of(
            "assessments", assessments,
            "encoders", client.encoders().list().encoders(),
            "preview", preview(client, Path.of(arguments[0])).preview(),
            "number", client.models().predict(arguments[1], huge));
    return seen;
  }

  private static StagedUpload preview(TrainyardClient client, Path table) {
    NewDataset.Content content = new NewDataset.Content.Table(table, Optional.empty());
    NewDataset dataset =
        new NewDataset("preview", content, UploadOptions.of(Map.of("label", "plan")));
    StagedUpload upload = client.datasets().stage(dataset, (done, total) -> {});
    client.datasets().discard(upload.id());
    return upload;
  }
}
