package io.trainyard.node.monitor;

import static io.trainyard.node.monitor.Observations.START;
import static io.trainyard.node.monitor.Observations.WELL;
import static io.trainyard.node.monitor.Observations.at;
import static io.trainyard.node.monitor.Observations.load;
import static io.trainyard.node.monitor.Observations.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventRulesTest {
  @TempDir Path folder;
  private EventLog log;
  private EventRules rules;

  @BeforeEach
  void start() {
    start(Instant.EPOCH);
  }

  private void start(Instant stopped) {
    log = new EventLog(ZoneOffset.UTC, folder.resolve("events.jsonl"), stopped);
    rules = new EventRules(log, "host");
  }

  private void restartAfter(long second) {
    log.save();
    start(START.plusSeconds(second));
  }

  private List<String> after(Observation... seen) {
    Stream.of(seen).forEach(rules::apply);
    return log.list().events().stream().map(ClusterEvent::sentence).toList();
  }

  @Test
  void aCrashIsOneEventAlthoughTheHealthCheckFailsToo() {
    ServiceReport.Outage open = new ServiceReport.Outage("redis", START, null);
    ServiceReport.Outage over = new ServiceReport.Outage("redis", START, START.plusSeconds(8));

    assertThat(after(at(5, "redis", List.of(open))))
        .containsExactly("Redis ended at 14:03, and is being started again.");
    assertThat(after(at(10, "redis", List.of(over)), at(15, "", List.of(over))))
        .containsExactly("Redis ended at 14:03 and was back after 8 s.");
  }

  @Test
  void aComputerComesIsCutOffComesBackAndLeaves() {
    assertThat(
            after(
                at(0, worker("laptop", "UP", WELL), worker("host", "UP", WELL)),
                at(10, worker("laptop", "LOST", WELL))))
        .first()
        .asString()
        .startsWith("laptop has been cut off since 14:03.");
    assertThat(after(at(30, worker("laptop", "UP", WELL)), at(70)))
        .containsExactlyInAnyOrder(
            "laptop left or paused at 14:04.",
            "laptop was cut off at 14:03 and was back after 30 s.",
            "laptop connected at 14:03.");
  }

  @Test
  void aComputerThatNeverComesBackHasLeftWhenItWasLastSeen() {
    assertThat(
            after(
                at(0, worker("laptop", "UP", WELL)),
                at(10, worker("laptop", "LOST", WELL)),
                at(3_700)))
        .containsExactlyInAnyOrder("laptop connected at 14:03.", "laptop left or paused at 14:03.");
  }

  @Test
  void withoutKafkaNoComputerCountsAsCutOff() {
    WorkerView silent = worker("laptop", "LOST", WELL);

    assertThat(
            after(
                at(0, worker("laptop", "UP", WELL)),
                at(10, "kafka", List.of(), silent),
                at(15, silent),
                at(40, worker("laptop", "UP", WELL))))
        .containsExactly(
            "Kafka stopped answering at 14:03 and was back after 5 s.",
            "laptop connected at 14:03.");
  }

  @Test
  void aLimitMustBeExceededForItsWholeTime() {
    WorkerView full = worker("host", "UP", load(4_000_000_000L, 0.96));

    assertThat(after(at(0, full), at(55, full), at(58, worker("host", "UP", WELL)), at(60, full)))
        .isEmpty();
    assertThat(after(at(120, full))).singleElement().asString().contains("less than 5 GB");
    assertThat(after(at(360, full)))
        .contains("The memory of host-worker-1 has been near its limit since 14:04.");
    assertThat(after(at(365))).hasSize(2).allMatch(sentence -> sentence.endsWith("for 5 min."));
  }

  @Test
  void anAlertOutlivesAFloodOfEvents() {
    log.begin(ClusterEvent.Code.DISK_LOW, "host", START);
    IntStream.range(1, EventLog.MAX_EVENTS + 5)
        .mapToObj(START::plusSeconds)
        .forEach(then -> log.put(ClusterEvent.Code.COMPUTER_LEFT, "laptop", then, then));

    assertThat(log.list().events())
        .hasSize(EventList.LATEST_EVENTS)
        .first()
        .matches(ClusterEvent::isAlert);
    assertThat(log.since(START)).hasSize(EventLog.MAX_EVENTS);
  }

  @Test
  void aRestartRepeatsNothingAndLosesNothing() {
    List<ServiceReport.Outage> crash =
        List.of(new ServiceReport.Outage("redis", START, START.plusSeconds(8)));
    WorkerView laptop = worker("laptop", "UP", load(4_000_000_000L, 0.5));
    List<String> before = after(at(10, "", crash, laptop), at(70, "", crash, laptop));
    restartAfter(70);

    assertThat(before).hasSize(3);
    assertThat(after(at(100, "", crash), at(110, "", crash, laptop), at(300, "", crash, laptop)))
        .isEqualTo(before);
  }

  @Test
  void anAlertThatIsOverAfterARestartEndedWhenItWasLastSeen() {
    WorkerView full = worker("host", "UP", load(4_000_000_000L, 0.5));
    after(at(0, full), at(60, "redis", List.of(), full), at(90, "redis", List.of(), full));
    restartAfter(90);

    assertThat(after(at(9_000), at(9_030)))
        .containsExactly(
            "Redis stopped answering at 14:04 and was back after 30 s.",
            "host had less than 5 GB of free disk space from 14:03, for 90 s.");
  }

  @Test
  void aComputerHasAnHourToComeBackAfterARestart() {
    after(at(0, worker("laptop", "UP", WELL)));
    restartAfter(120);

    assertThat(after(at(9_000), at(12_000))).containsExactly("laptop connected at 14:03.");
    assertThat(after(at(12_700)))
        .containsExactly("laptop left or paused at 14:05.", "laptop connected at 14:03.");
  }

  @Test
  void anEventIsForgottenAfter30DaysAlthoughTheSupervisorStillReportsIt() {
    List<ServiceReport.Outage> crash =
        List.of(new ServiceReport.Outage("redis", START, START.plusSeconds(8)));
    long month = Duration.ofDays(30).toSeconds();

    assertThat(after(at(month, "", crash))).hasSize(1);
    assertThat(after(at(month + 10, "", crash))).isEmpty();
  }

  @Test
  void theLimitsAreThoseOfPrometheus() throws IOException {
    String alerts = Files.readString(Path.of("../../infra/monitoring/prometheus/alerts.yml"));

    assertThat(alerts)
        .containsPattern(
            "disk_free_bytes\\) < %de9\\s+for: %dm"
                .formatted(
                    EventRules.MIN_FREE_DISK / 1_000_000_000, EventRules.DISK_LOW_FOR.toMinutes()))
        .containsPattern(
            "HeapFull\\s+expr: .*> %s\\s+for: %dm"
                .formatted(EventRules.FULLEST_HEAP, EventRules.HEAP_FULL_FOR.toMinutes()));
  }
}
