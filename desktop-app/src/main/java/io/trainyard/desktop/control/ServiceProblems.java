package io.trainyard.desktop.control;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.ServiceNames;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;

/** Describes the services and workers with problems, and what that means for runs. */
public final class ServiceProblems {
  private ServiceProblems() {}

  /** One box for each problem; empty if everything is up. */
  public static List<ProblemBox> of(Translations texts, ClusterView cluster) {
    List<ProblemBox> boxes = new ArrayList<>();
    for (Health.Dependency dependency : cluster.health().dependencies()) {
      if (dependency.status() != Health.State.UP) {
        boxes.add(
            new ProblemBox(
                StatusTone.of(dependency.status()),
                title(texts, dependency.name()),
                ReasonTexts.of(texts, dependency)));
      }
    }
    List<String> lost =
        cluster.workers().stream()
            .filter(worker -> !worker.isUp())
            .map(WorkerView::workerId)
            .toList();
    // Without any worker, the cluster reports a problem itself.
    if (!lost.isEmpty() && lost.size() < cluster.workers().size()) {
      boxes.add(
          new ProblemBox(
              StatusTone.WARNING,
              texts.get("overview.fault", String.join(", ", lost)),
              texts.get("overview.workerLost", lost.size())));
    }
    return boxes;
  }

  private static String title(Translations texts, String service) {
    return service.equals("workers")
        ? texts.get("overview.faultOfWorkers")
        : texts.get("overview.fault", ServiceNames.title(texts, service));
  }
}
