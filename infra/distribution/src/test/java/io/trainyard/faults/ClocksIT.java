package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.ServiceOutage;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.topic.Topics;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.store.kafka.KafkaClients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clocks that are two hours wrong change neither ownership nor the order of events. */
@Tag("fault")
class ClocksIT extends FaultTest {
  private static final Duration SHIFT = Duration.ofHours(2);

  @Test
  void aWorkerWithAWrongClockLosesItsRunOnlyWhenItIsKilled() {
    FaultMeasurement measurement = new FaultMeasurement("wrong clocks of workers");
    try (UnsupervisedNode ahead =
            UnsupervisedNode.worker(cluster, "worker-ahead", ShiftedClock.by(SHIFT));
        UnsupervisedNode behind =
            UnsupervisedNode.worker(cluster, "worker-behind", ShiftedClock.by(SHIFT.negated()))) {
      String first = startRunOn(ahead);
      String second = startRunOn(behind);

      long moment = FaultMeasurement.now();
      ahead.kill();
      RunView again =
          cluster.awaitRun(
              first, view -> view.attempt() > 1 && view.worker() != null, FaultTestCluster.TIMEOUT);
      measurement.print(
          "the run of a killed worker is reassigned after",
          FaultMeasurement.since(moment),
          seconds(25));
      assertThat(again.attempts().get(0).outcome()).isEqualTo("LOST");
      assertThat(cluster.finishAfterEpoch(first).attempts()).hasSize(2);
      assertThat(cluster.finishAfterEpoch(second).attempts())
          .as("attempts of the run on the other worker")
          .hasSize(1);
    }
  }

  @Test
  void wrongTimestampsInTheJournalDoNotChangeTheOrderOfRuns() throws Exception {
    FaultMeasurement measurement = new FaultMeasurement("wrong clock of a broker");
    Map<String, String> shiftedClock = ShiftedClock.by(SHIFT);
    List<String> order = new ArrayList<>();
    String training = submit(FaultTasks.large(null));
    cluster.awaitCheckpoint(training);
    order.add(training);
    order.add(completeRun());
    order.addAll(runsWhileBrokerLeads(shiftedClock));
    cluster.processes().awaitAllUp();
    BrokerControl.awaitAllReplicas(cluster);
    order.add(completeRun());

    assertThat(cluster.finishAfterEpoch(training).attempts())
        .as("attempts of the long run")
        .hasSize(1);
    Collections.reverse(order);
    assertThat(cluster.runs().list(RunQuery.all(order.size())).runs())
        .extracting(RunView::runId)
        .as("runs, newest first")
        .isEqualTo(order);
    measurement.print("runs listed in the right order", order.size());
  }

  /**
   * Completes runs until a broker with a shifted clock has written the timestamp of one. On a busy
   * computer, the broker can lose the lead in between.
   */
  private List<String> runsWhileBrokerLeads(Map<String, String> shiftedClock) throws Exception {
    String bootstrap = String.join(",", cluster.cluster().services(ServiceKind.KAFKA));
    try (Admin admin =
            new KafkaClients(bootstrap, "clocks", cluster.cluster().login().kafkaClient())
                .admin("elections");
        ServiceOutage outage = new ServiceOutage(cluster.cluster().home())) {
      String broker = "kafka-" + journal(admin).replicas().get(0).id();
      ProcessBuilder replacement = ProcessCommandLine.of(cluster.processes().process(broker));
      replacement.environment().putAll(shiftedClock);
      replacement.redirectErrorStream(true);
      replacement.redirectOutput(cluster.cluster().home().resolve("replaced-broker.log").toFile());
      outage.kill(broker);
      await("another broker leads")
          .atMost(FaultTestCluster.TIMEOUT)
          .until(() -> !leads(admin, broker));
      Process process = replacement.start();
      try {
        List<String> runs = new ArrayList<>();
        await("a run has the shifted time")
            .atMost(FaultTestCluster.TIMEOUT)
            .pollInSameThread()
            .until(() -> {
              awaitLeadership(admin, broker);
              String run = completeRun();
              runs.add(run);
              return cluster
                  .runs()
                  .find(run)
                  .since()
                  .isAfter(Instant.now().plus(SHIFT.dividedBy(2)));
            });
        return runs;
      } finally {
        ClusterProcesses.kill(process.toHandle());
      }
    }
  }

  private String completeRun() {
    String run = submit(FaultTasks.brief());
    assertThat(cluster.awaitEnd(run).state()).isEqualTo(RunState.SUCCEEDED);
    return run;
  }

  private static TopicPartitionInfo journal(Admin admin)
      throws ExecutionException, InterruptedException {
    String topic = Topics.JOURNAL.topicName();
    var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
    return Objects.requireNonNull(topics.get(topic)).partitions().get(0);
  }

  /** Makes the journal's preferred replica, which is this broker, the leader. */
  private static void awaitLeadership(Admin admin, String broker) {
    TopicPartition journal = new TopicPartition(Topics.JOURNAL.topicName(), 0);
    await(broker + " leads the journal")
        .atMost(FaultTestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          admin.electLeaders(ElectionType.PREFERRED, Set.of(journal)).partitions().get();
          return leads(admin, broker);
        });
  }

  private static boolean leads(Admin admin, String broker)
      throws ExecutionException, InterruptedException {
    Node leader = journal(admin).leader();
    return leader != null && broker.equals("kafka-" + leader.id());
  }

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }
}
