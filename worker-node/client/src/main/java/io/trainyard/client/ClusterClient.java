package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.RunTimeline;
import java.time.Duration;

/**
 * Requests about the cluster and its nodes. Health, status and metrics describe the node that
 * answers; to ask a certain node, use a client with only its address. Blocking and thread-safe.
 */
public final class ClusterClient {
  /** An audit reads every checkpoint and model. */
  private static final Duration AUDIT = Duration.ofMinutes(15);

  private final Calls calls;

  ClusterClient(Calls calls) {
    this.calls = calls;
  }

  public ClusterView view() {
    return calls.json(Call.of(Route.CLUSTER), ClusterView.class);
  }

  /**
   * Audits the cluster: replays the journal and checks all data that it names. Fails with BUSY
   * while another audit runs.
   *
   * @param minutes how long a run may wait before the report lists it, at least 1
   */
  public AuditReport audit(int minutes) {
    Call call = Call.of(Route.CLUSTER_AUDIT).query("waiting", minutes).within(AUDIT);
    return calls.json(call, AuditReport.class);
  }

  /** Counts the stored data that nothing names. */
  public Leftovers leftovers() {
    return calls.json(Call.of(Route.LEFTOVERS).within(AUDIT), Leftovers.class);
  }

  /** Quickly counts only the leftovers that point to lost records: models and datasets. */
  public Leftovers unlisted() {
    return calls.json(Call.of(Route.LEFTOVERS).query("unlisted", true), Leftovers.class);
  }

  /** Registers the models and datasets among the leftovers. */
  public RecoveryReport recover() {
    return calls.json(Call.of(Route.LEFTOVERS_RECOVER).within(AUDIT), RecoveryReport.class);
  }

  /** Permanently deletes the leftovers that are older than an hour, and counts them. */
  public Leftovers prune() {
    return calls.json(Call.of(Route.LEFTOVERS_PRUNE).within(AUDIT), Leftovers.class);
  }

  public ComputerList computers() {
    return calls.json(Call.of(Route.COMPUTERS), ComputerList.class);
  }

  /** The alerts and the latest events, at most 200. */
  public EventList events() {
    return calls.json(Call.of(Route.CLUSTER_EVENTS), EventList.class);
  }

  /** The alerts and all events of the last hours, up to {@link EventList#MAX_HOURS}. */
  public EventList events(int hours) {
    return calls.json(Call.of(Route.CLUSTER_EVENTS).query("hours", hours), EventList.class);
  }

  /**
   * The last hours of a service or worker, up to {@link LoadHistory#MAX_HOURS}. An unknown name has
   * no samples.
   */
  public LoadHistory loadOfService(String name, int hours) {
    return calls.json(
        Call.of(Route.CLUSTER_LOAD).query("service", name).query("hours", hours),
        LoadHistory.class);
  }

  /** Like {@link #loadOfService(String, int)}, for a computer. */
  public LoadHistory loadOfComputer(String name, int hours) {
    return calls.json(
        Call.of(Route.CLUSTER_LOAD).query("computer", name).query("hours", hours),
        LoadHistory.class);
  }

  /** How the workers of a run have spent their time. */
  public RunTimeline timeline(String run) {
    return calls.json(Call.of(Route.RUN_TIMELINE, run), RunTimeline.class);
  }

  public StorageReport storage() {
    return calls.json(Call.of(Route.STORAGE).within(AUDIT), StorageReport.class);
  }

  /** Deletes the encoders that no run uses, and returns what is stored afterwards. */
  public StorageReport freeStorage() {
    return calls.json(Call.of(Route.STORAGE_FREE).within(AUDIT), StorageReport.class);
  }

  public WorkerList workers() {
    return calls.json(Call.of(Route.WORKERS), WorkerList.class);
  }

  /** The node's health, even if it is DOWN. */
  public Health health() {
    return calls.jsonEvenIfDown(Call.of(Route.HEALTH), Health.class);
  }

  /** The state of Kafka as the node sees it, even if it is DOWN. */
  public KafkaStatus kafkaStatus() {
    return calls.jsonEvenIfDown(Call.of(Route.KAFKA_STATUS), KafkaStatus.class);
  }

  /** The settings with which a Kafka client can connect to the brokers. */
  public KafkaClientSettings kafkaClient() {
    return calls.json(Call.of(Route.KAFKA_CLIENT), KafkaClientSettings.class);
  }

  /** The status of the worker that answers. */
  public WorkerView status() {
    return calls.json(Call.of(Route.STATUS), WorkerView.class);
  }

  /** The node's metrics in Prometheus' text format. */
  public String metrics() {
    return calls.text(Call.of(Route.METRICS));
  }
}
