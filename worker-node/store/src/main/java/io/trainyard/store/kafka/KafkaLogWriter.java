package io.trainyard.store.kafka;

import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.NewRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

record KafkaLogWriter(KafkaProducer<String, byte[]> producer) implements LogWriter {
  @Override
  public CompletableFuture<Long> send(NewRecord record) {
    return send(KafkaRecords.toKafka(record, null));
  }

  CompletableFuture<Long> send(ProducerRecord<String, byte[]> record) {
    CompletableFuture<Long> sent = new CompletableFuture<>();
    try {
      var _ =
          producer.send(
              record,
              (metadata, failure) -> {
                if (failure == null) {
                  sent.complete(metadata.offset());
                } else {
                  sent.completeExceptionally(failure);
                }
              });
    } catch (KafkaException | IllegalArgumentException | IllegalStateException e) {
      sent.completeExceptionally(e);
    }
    return sent;
  }

  @Override
  public void flush() {
    producer.flush();
  }

  @Override
  public void close(Duration timeout) {
    producer.close(timeout);
  }
}
