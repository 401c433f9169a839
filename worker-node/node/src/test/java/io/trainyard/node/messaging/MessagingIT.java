package io.trainyard.node.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.TestRecord;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.AttemptOpened;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.WorkerStarted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.health.LogDiagnostics;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.slf4j.LoggerFactory;

/** The journal, telemetry and test records with a real log. */
@WithBothStores
@SuppressWarnings("NullAway.Init")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MessagingIT {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static RecordLog log;

  @Parameter TestStores stores;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @BeforeParameterizedClassInvocation
  static void open(TestStores stores) {
    log = stores.emptyLog();
  }

  @Test
  @Order(2)
  void sendsATestRecordAndReportsItsPosition() {
    try (LogDiagnostics probe = new LogDiagnostics(log, "node-1", Clock.systemUTC())) {
      // The first also has to log in, which may exceed its timeout.
      TestRecord first =
          await()
              .ignoreExceptionsInstanceOf(TrainyardException.class)
              .until(probe::sendTestRecord, Objects::nonNull);
      long began = System.nanoTime();
      TestRecord second = probe.sendTestRecord();
      double measured = (System.nanoTime() - began) / 1e6;

      assertThat(first.topic()).isEqualTo(Topics.TEST.topicName());
      assertThat(second.offset()).isEqualTo(first.offset() + 1);
      assertThat(second.milliseconds()).isBetween(0.0, Math.ceil(measured));
    }
  }

  @Test
  @Order(2)
  void writesAllMetricsOfARunToOnePartition() throws Exception {
    try (TelemetrySender telemetry = new TelemetrySender(log, meters)) {
      StreamPosition begin = telemetry.metricsPosition("run-7");
      for (int i = 1; i <= 100; i++) {
        telemetry.sendMetric(point("run-7", i));
      }
      assertThat(telemetry.flush(SOON)).isTrue();

      List<LogRecord> read = read(Topics.METRICS, begin, 100);
      assertThat(telemetry.metricsPosition("run-7").offset()).isEqualTo(begin.offset() + 100);
      assertThat(read).extracting(record -> record.content().key()).containsOnly("run-7");
      assertThat(read.get(99).decode(Metric.class))
          .isInstanceOfSatisfying(
              RecordCodec.Decoded.Ours.class,
              ours -> assertThat(((Metric) ours.value()).sequence()).isEqualTo(100));
      assertThat(meters.counter(MetricNames.TELEMETRY_SENT, "topic", "trainyard.metrics").count())
          .isEqualTo(100);
    }
  }

  @Test
  @Order(2)
  void theJournalAcceptsAResultWithAThousandClasses() {
    List<Integer> row = Collections.nCopies(1_000, 999_999);
    List<List<Integer>> confusion = Collections.nCopies(1_000, row);
    RunResult result =
        SampleRecords.runResult(
            "m", 1, 1, 1, 10, 0.1, 0.9, 0.9, 0.2, confusion, 1000, new PhaseTimes(0, 1, 0, 0, 0));
    try (LogJournal journal = new LogJournal(log)) {
      journal.start().join();
      Owner owner =
          new Owner(
              "worker-1", append(journal, new WorkerStarted("worker-1", "http://127.0.0.1", 1)));
      append(journal, Submitted.of("wide", RunScenario.spec(), "hash"));
      append(journal, new AttemptOpened("wide", 1, "worker-1", "dataset", null));
      append(journal, new Claimed("wide", 1, owner));
      append(journal, new Started("wide", 1, owner, 0, RunScenario.START, RunScenario.START));
      append(journal, new Succeeded("wide", 1, owner, result));
    }
    try (LogJournal another = new LogJournal(log)) {
      another.start().join();
      assertThat(another.registry().find("wide").orElseThrow().phase())
          .isEqualTo(new RunPhase.Succeeded(result));
    }
  }

  @Test
  @Order(2)
  void aWorkerReadsOnlyWhatFollowsTheOldestOpenRun() {
    long open;
    try (LogJournal master = new LogJournal(log)) {
      master.start().join();
      append(master, Submitted.of("over", RunScenario.spec(), "hash"));
      append(master, new CancelRequested("over", null, null));
      open = append(master, Submitted.of("open", RunScenario.spec(), "hash"));
      master.saveWorkerStart().join();
    }
    try (LogJournal worker = new LogJournal(log)) {
      RunRegistry registry = worker.startForWorker().join();

      assertThat(worker.firstOffset()).isEqualTo(open);
      assertThat(registry.runs()).containsOnlyKeys("open");
      assertThat(registry.offset()).isEqualTo(open);
    }
  }

  @Test
  @Order(3)
  void aRecordOfANewerVersionRequiresAnUpgrade() throws Exception {
    try (LogJournal journal = new LogJournal(log)) {
      journal.start().join();
      assertThat(journal.needsUpgrade()).isFalse();
      LogWriter writer = log.writer("newer", SOON, Duration.ZERO);
      byte[] protocol = "99".getBytes(StandardCharsets.US_ASCII);
      byte[] value = "{}".getBytes(StandardCharsets.UTF_8);
      long offset = writer.send(new NewRecord(Partition.JOURNAL, null, protocol, value)).get();
      writer.close(SOON);

      assertThat(journal.whenApplied(offset).get(20, TimeUnit.SECONDS).offset()).isEqualTo(offset);
      assertThat(journal.needsUpgrade()).isTrue();
    }
  }

  private static long append(LogJournal journal, JournalEvent event) {
    Journal.AppliedEvent appliedEvent = journal.append(event).join();
    assertThat(appliedEvent.decision().counted()).as(event.getClass().getSimpleName()).isTrue();
    return appliedEvent.offset();
  }

  @Test
  @Order(2)
  void sendsLogLinesOfTheNodeAndOfRuns() throws Exception {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    List<LogLine> lines = new ArrayList<>();
    try (AutoCloseable _ = new KafkaLogAppender("node-1", lines::add).install(context)) {
      LoggerFactory.getLogger("some.Node").atWarn().log("about the node");
      LoggerFactory.getLogger("some.Node")
          .atError()
          .addKeyValue(KafkaLogAppender.RUN_ID, "run-8")
          .addKeyValue(KafkaLogAppender.ATTEMPT, 2)
          .addKeyValue("loss", 0.5)
          .log("about\na run\u001b[2J");
      LoggerFactory.getLogger("org.apache.kafka.clients.Chatter").error("never");
    }

    assertThat(lines).hasSize(2);
    assertThat(lines.get(0).runId()).isNull();
    assertThat(lines.get(1))
        .returns("run-8", LogLine::runId)
        .returns(2, LogLine::attempt)
        .returns(1L, LogLine::sequence)
        .returns("about\na run\u001b[2J loss=0.5", LogLine::message);
  }

  static Metric point(String runId, long i) {
    return SampleRecords.iteration(
        runId, 1, i, "worker-1", 1, 1, i, 1_000, 0.5, 100, Instant.parse("2026-01-01T00:00:00Z"));
  }

  private static List<LogRecord> read(Topics topic, StreamPosition from, int count) {
    List<LogRecord> records = new ArrayList<>();
    Partition partition = new Partition(topic, from.partition());
    try (LogReader consumer = log.reader("read", Reading.CATCH_UP)) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, from.offset());
      await()
          .atMost(SOON)
          .pollInSameThread()
          .until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return records.size() >= count;
          });
    }
    return records;
  }
}
