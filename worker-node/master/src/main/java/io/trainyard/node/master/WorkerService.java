package io.trainyard.node.master;

import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Workers;
import java.util.Comparator;

/** Lists the workers, from their heartbeats. Safe for use by any thread. */
public record WorkerService(Journal journal, MasterCore core) implements Workers {

  @Override
  public WorkerList list() {

    return new WorkerList(
        core.workers().all().stream()
            .map(this::view)
            .sorted(Comparator.comparing(WorkerView::workerId))
            .toList());
  }

  @Override
  public void reportExit(String workerId, WorkerExit exit) {
    RunRegistry.WorkerProcess process = journal.registry().workers().get(workerId);
    if (process == null) {
      throw new TrainyardException(
          ErrorCode.WORKER_NOT_FOUND,
          "Worker " + Words.printable(workerId) + " has never started.");
    }
    long pid = exit.pid() == WorkerExit.NEWEST_PROCESS ? process.pid() : exit.pid();
    core.onWorkerExit(workerId, pid);
    if (Boolean.TRUE.equals(exit.forGood()) && process.pid() == pid) {
      core.workers().forget(workerId, process.incarnation());
    }
  }

  private WorkerView view(WorkerRegistry.ReceivedHeartbeat last) {
    Heartbeat.OfWorker heartbeat = last.heartbeat();
    boolean trains = !heartbeat.runs().isEmpty();
    return new WorkerView(
        core.workers().isUp(last) ? "UP" : "LOST",
        heartbeat.owner().workerId(),
        heartbeat.address(),
        heartbeat.device(),
        heartbeat.slots(),
        heartbeat.freeSlots(),
        heartbeat.partitions(),
        last.writtenAt(),
        trains ? heartbeat.runs().get(0) : null,
        trains ? null : heartbeat.helpedRunId(),
        heartbeat.computer());
  }
}
