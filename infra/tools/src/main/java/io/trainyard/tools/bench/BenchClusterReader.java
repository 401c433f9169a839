package io.trainyard.tools.bench;

import io.trainyard.cli.await.Poller;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the workers and the metrics of the measured cluster. For one thread. */
record BenchClusterReader(TrainyardClient client, Poller poller) {
  private static final Duration FREE_WORKERS_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  BenchReport.Cluster cluster() {
    ClusterView view = client.cluster().view();
    List<WorkerView> workers = view.workers().stream().filter(WorkerView::isUp).toList();
    int onDemand = waitsForWork(view) ? 1 : 0;
    int slots = workers.stream().mapToInt(WorkerView::slots).sum();
    return new BenchReport.Cluster(
        view.version(),
        workers.size() + onDemand,
        slots + onDemand,
        view.queued() + view.running());
  }

  int workerCount() {
    return runningWorkers().size();
  }

  /** Waits until this many workers have a free slot, as reported by their heartbeats. */
  void awaitFreeWorkers(int wanted) throws InterruptedException {
    if (!poller.becomesTrue(() -> freeWorkers() >= wanted, POLL_INTERVAL, FREE_WORKERS_TIMEOUT)) {
      throw new TrainyardException(
          ErrorCode.NOT_READY,
          "Other runs keep the workers busy, and the bench needs "
              + (wanted == 1 ? "a free worker" : wanted + " free workers")
              + ". See `trainyard runs`.");
    }
  }

  private long freeWorkers() {
    ClusterView view = client.cluster().view();
    return waitsForWork(view)
        ? 1
        : view.workers().stream().filter(worker -> worker.isUp() && worker.freeSlots() > 0).count();
  }

  /** The embedded mode starts its worker for the next run. */
  private static boolean waitsForWork(ClusterView view) {
    return Health.EMBEDDED.equals(view.health().mode())
        && view.workers().stream().noneMatch(WorkerView::isUp)
        && view.queued() + view.running() == 0;
  }

  /** The metrics of the master, or of a node that answers for it, and of all workers. */
  List<String> metrics() {
    List<String> texts = new ArrayList<>();
    texts.add(client.cluster().metrics());
    for (WorkerView worker : runningWorkers()) {
      texts.add(client.forNode(URI.create(worker.address())).cluster().metrics());
    }
    return texts;
  }

  private List<WorkerView> runningWorkers() {
    return client.cluster().workers().workers().stream().filter(WorkerView::isUp).toList();
  }
}
