import io.trainyard.client.TrainyardClient;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows a run to its end, and reports what its stream and its history have told. */
final class RunReport {
  /** The client reports one of these events as unknown if it cannot read its data. */
  private static final Set<String> RELEASED_EVENTS = Set.of("message", "metric", "state", "result");

  private final Map<String, Object> stream = new HashMap<>();
  private final List<Metric> epochs = new ArrayList<>();
  private final List<StreamEvent> unreadable = new ArrayList<>();
  private int logLines;

  private RunReport() {}

  static Map<String, Object> of(TrainyardClient client, String runId) throws InterruptedException {
    RunReport events = new RunReport();
    RunView view;
    try (RunFollower follower =
        new RunFollower(client, runId, events::receive, Duration.ofSeconds(30))) {
      view = follower.awaitEnd();
    }
    List<Metric> metrics = client.runs().metrics(runId).metrics();
    return Map.of(
        "view", view,
        "stream", events.summary(),
        "epochs", metrics.stream().filter(Metric.Epoch.class::isInstance).toList(),
        "logLines", client.runs().logs(runId, 100).lines().size());
  }

  private void receive(StreamEvent event) {
    if (event instanceof StreamEvent.Log) {
      logLines++;
    } else if (event instanceof StreamEvent.Point point && point.metric() instanceof Metric.Epoch) {
      epochs.add(point.metric());
    } else if (event instanceof StreamEvent.Change change) {
      stream.put("state", change.change().state());
    } else if (event instanceof StreamEvent.Result result) {
      stream.put("result", result.result());
    } else if (event instanceof StreamEvent.End) {
      stream.put("complete", true);
    } else if (event instanceof StreamEvent.Unknown unknown
        && RELEASED_EVENTS.contains(unknown.name())) {
      unreadable.add(unknown);
    }
  }

  private Map<String, Object> summary() {
    stream.putAll(Map.of("epochs", epochs, "logLines", logLines, "unreadable", unreadable));
    return stream;
  }
}
