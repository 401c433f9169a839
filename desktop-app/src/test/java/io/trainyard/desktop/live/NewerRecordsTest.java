package io.trainyard.desktop.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.topic.Topics;
import java.util.ArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class NewerRecordsTest {
  @Test
  void anUnknownMetricOfANewerProtocolBecomesALogLine() {
    String json = "{\"type\":\"scalar\",\"name\":\"BLEU\"}";
    var record =
        new ConsumerRecord<>(Topics.METRICS.topicName(), 0, 0, "s-1", json.getBytes(UTF_8));
    record.headers().add(RecordCodec.HEADER, RecordCodec.headerValue(99));
    var batch = new RunDataReader.Batch(new ArrayList<>(), new ArrayList<>());

    KafkaRunDataReader.addTo(batch, record);

    assertThat(batch.metrics()).isEmpty();
    assertThat(batch.logs()).extracting(LogLine::message).containsExactly("metric " + json);
  }
}
