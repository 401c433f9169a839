package io.trainyard.node.messaging;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * The journal in Kafka's topic with one partition. Appends have their own thread, because {@code
 * send} may block while Kafka is unavailable; {@link JournalReader} has another.
 */
public final class KafkaJournal implements Journal, AutoCloseable {
  private static final TopicPartition JOURNAL = new TopicPartition(Topics.JOURNAL.topicName(), 0);
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(8);

  /** Without a majority of brokers, a send can stay undecided beyond its delivery timeout. */
  private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(9);

  private final KafkaRecordSender sender;
  private final JournalReader reader;
  private final Admin admin;
  private final WorkerStartOffset workerStart;

  public KafkaJournal(KafkaClients clients) {
    this.sender =
        new KafkaRecordSender(clients.producer("journal", DELIVERY_TIMEOUT), "journal-append");
    this.reader =
        new JournalReader(clients.journalReader("journal-read", KafkaClients.LONG_FETCH_WAIT));
    this.admin = clients.admin("journal-end");
    this.workerStart = new WorkerStartOffset(admin);
  }

  /** Replays the journal to its current end, then applies new events as they arrive. */
  public CompletableFuture<RunRegistry> start() {
    return reader.start(0);
  }

  /**
   * Like {@link #start}, but the registry lacks most runs and searches that have ended, and the
   * workers that have started before. So workers start equally fast after any number of runs.
   */
  public CompletableFuture<RunRegistry> startForWorker() {
    // Kafka's own futures, and all that follow from them, ignore time limits.
    return CompletableFuture.completedFuture(0L)
        .thenCompose(none -> workerStart.read())
        .thenCompose(reader::start);
  }

  /** Saves where workers that start later begin to read. Never fails. */
  public CompletableFuture<Void> saveWorkerStart() {
    return needsUpgrade()
        ? CompletableFuture.completedFuture(null)
        : workerStart.save(registry().firstNeededOffset());
  }

  /** The offset from which on this node knows all state changes of runs. */
  public long completeFrom() {
    return reader.completeFrom();
  }

  /** The offset of the first event that this node has read or will read. */
  public long firstOffset() {
    return reader.firstOffset();
  }

  @Override
  public CompletableFuture<AppliedEvent> append(JournalEvent event) {
    String key = event instanceof RunEvent ofRun ? ofRun.runId() : null;
    return sender
        .send(Topics.JOURNAL, 0, key, JournalRecordDecoder.requireComplete(event))
        .thenCompose(metadata -> reader.whenEventApplied(metadata.offset()))
        .orTimeout(APPEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            e ->
                CompletableFuture.failedFuture(
                    new JournalException("Kafka did not acknowledge the event in time", e)));
  }

  @Override
  public RunRegistry registry() {
    return reader.registry();
  }

  @Override
  public CompletableFuture<RunRegistry> whenApplied(long offset) {
    return reader.whenApplied(offset);
  }

  @Override
  public void listen(Listener listener) {
    reader.listen(listener);
  }

  /** Uses a separate client, because the reader's consumer is busy waiting for records. */
  @Override
  public CompletableFuture<Long> readEndOffset() {
    return admin
        .listOffsets(Map.of(JOURNAL, OffsetSpec.latest()))
        .partitionResult(JOURNAL)
        .toCompletionStage()
        .thenApply(ListOffsetsResult.ListOffsetsResultInfo::offset)
        .toCompletableFuture();
  }

  @Override
  public long replayEnd() {
    return reader.replayEnd();
  }

  @Override
  public boolean needsUpgrade() {
    return reader.needsUpgrade();
  }

  /** Number of known records that are not applied yet. */
  public long lag() {
    return reader.lag();
  }

  @Override
  public void close() {
    sender.close();
    reader.close();
    admin.close(Duration.ZERO);
  }
}
