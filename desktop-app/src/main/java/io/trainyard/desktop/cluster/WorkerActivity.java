package io.trainyard.desktop.cluster;

import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.desktop.text.RunTexts;
import java.util.Optional;

/**
 * What a worker does, for users.
 *
 * @param key text key of the word for its state
 * @param run name of the run that it trains or helps to train
 */
public record WorkerActivity(String key, Optional<String> run) {
  public static WorkerActivity of(WorkerView worker, ClusterSnapshot snapshot) {
    RunProgress own = worker.run();
    String runId = own == null ? worker.helpedRunId() : own.runId();
    Optional<String> name =
        Optional.ofNullable(runId).map(id -> snapshot.run(id).map(RunTexts::name).orElse(id));
    String state = own != null ? "busy" : name.isPresent() ? "helping" : "idle";
    return new WorkerActivity(worker.isUp() ? "health." + state : "health.lost", name);
  }
}
