package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.cluster.TestRecord;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.node.service.Audits;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.KafkaDiagnostics;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Recovery;
import io.trainyard.node.service.Storage;
import io.trainyard.node.service.Workers;
import java.time.Duration;

/** Fakes of the services for health, Kafka, audits and workers. */
final class FakeClusterServices {
  private FakeClusterServices() {}

  record FakeHealth(FakeBackend backend) implements HealthProbe {
    @Override
    public Health check() {
      return backend.answer("health", Route.HEALTH, Health.class);
    }
  }

  record FakeKafka(FakeBackend backend) implements KafkaDiagnostics {
    @Override
    public KafkaStatus status() {
      return backend.answer("kafka status", Route.KAFKA_STATUS, KafkaStatus.class);
    }

    @Override
    public TestRecord sendTestRecord() {
      return backend.answer("test record", Route.TEST_PRODUCER, TestRecord.class);
    }
  }

  record FakeAudits(FakeBackend backend) implements Audits {
    @Override
    public AuditReport audit(Duration waiting) {
      return backend.answer("audit " + waiting.toMinutes(), Route.CLUSTER_AUDIT, AuditReport.class);
    }
  }

  record FakeWorkers(FakeBackend backend) implements Workers {
    @Override
    public WorkerList list() {
      return backend.answer("workers", Route.WORKERS, WorkerList.class);
    }

    @Override
    public void reportExit(String workerId, WorkerExit exit) {
      backend.record("exited " + workerId + " " + exit.pid());
    }
  }

  record FakeRecovery(FakeBackend backend) implements Recovery {
    @Override
    public Leftovers leftovers() {
      return backend.answer("leftovers", Route.LEFTOVERS, Leftovers.class);
    }

    @Override
    public Leftovers unlisted() {
      return backend.answer("unlisted", Route.LEFTOVERS, Leftovers.class);
    }

    @Override
    public RecoveryReport recover() {
      return backend.answer("recover", Route.LEFTOVERS_RECOVER, RecoveryReport.class);
    }

    @Override
    public Leftovers prune() {
      return backend.answer("prune", Route.LEFTOVERS_PRUNE, Leftovers.class);
    }
  }

  record FakeMonitoring(FakeBackend backend) implements Monitoring {
    @Override
    public ComputerList computers() {
      return backend.answer("computers", Route.COMPUTERS, ComputerList.class);
    }

    @Override
    public EventList events() {
      return backend.answer("events", Route.CLUSTER_EVENTS, EventList.class);
    }

    @Override
    public EventList events(int hours) {
      return events();
    }

    @Override
    public LoadHistory load(String name, boolean ofComputer, int hours) {
      return backend.answer("load", Route.CLUSTER_LOAD, LoadHistory.class);
    }

    @Override
    public RunTimeline timeline(String runId) {
      return backend.answer("timeline", Route.RUN_TIMELINE, RunTimeline.class);
    }
  }

  record FakeStorage(FakeBackend backend) implements Storage {
    @Override
    public StorageReport report() {
      return backend.answer("report", Route.STORAGE, StorageReport.class);
    }

    @Override
    public StorageReport free() {
      return backend.answer("free", Route.STORAGE_FREE, StorageReport.class);
    }
  }
}
