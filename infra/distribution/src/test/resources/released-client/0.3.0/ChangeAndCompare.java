import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import java.util.List;
import java.util.Map;

/**
 * Makes a version of a dataset without its first item, and asks whether a model is better than
 * another. The arguments are the dataset and the two models.
 */
final class ChangeAndCompare {
  static Object run(TrainyardClient client, String[] arguments) throws Exception {
    String base = client.datasets().find(arguments[0]).id();
    Correction first = new Correction("training", 0L, null, null, Correction.LEAVE_OUT, null);
    VersionRequest changes = new VersionRequest(List.of(first), null, null, null, "one less");
    VersionAnswer answer =
        client.datasets().addVersion(base, changes, List.of(), (done, all) -> {});
    Map<String, Object> seen =
        Map.of(
            "version", answer.dataset(),
            "versions", client.datasets().versions(arguments[0]),
            "improvement", client.models().improvement(arguments[1], arguments[2]),
            "encoders", client.encoders().list());
    return seen;
  }
}
