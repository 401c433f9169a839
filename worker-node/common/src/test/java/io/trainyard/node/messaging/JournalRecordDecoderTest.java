package io.trainyard.node.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.codec.RecordCodec.Decoded;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JournalRecordDecoderTest {
  private static Decoded<JournalEvent> decode(String json) {
    NewRecord record =
        new NewRecord(Partition.JOURNAL, "a", RecordCodec.headerValue(), json.getBytes(UTF_8));
    return JournalRecordDecoder.decode(new LogRecord(7, 0, record));
  }

  /** Applying it would fail on every node at each start, or leave a run that cannot be shown. */
  @Test
  void treatsAnEventWithAMissingFieldAsUnreadable() {
    String whole = Json.text(new Imported("a", null, RunScenario.failedElsewhere("a")));

    assertThat(decode(whole)).isInstanceOf(Decoded.Ours.class);
    assertThat(decode("{\"type\":\"Imported\",\"runId\":\"a\"}"))
        .isEqualTo(new Decoded.Unreadable<>("lacks Imported.run"));
    assertThat(decode(whole.replaceFirst("\"state\":\"FAILED\",", "")))
        .isEqualTo(new Decoded.Unreadable<>("lacks Imported.run.view.state"));
    assertThat(decode("{\"type\":\"Claimed\",\"runId\":\"a\",\"attempt\":1}"))
        .isEqualTo(new Decoded.Unreadable<>("lacks Claimed.owner"));
  }

  @Test
  void refusesToWriteAnEventWithAMissingField() throws IOException {
    JournalEvent event = Json.read("{\"type\":\"Removed\"}".getBytes(UTF_8), JournalEvent.class);
    assertThatThrownBy(() -> JournalRecordDecoder.requireComplete(event))
        .hasMessageContaining("Removed.runId");

    JournalEvent good = new JournalEvent.Removed("a");
    assertThat(JournalRecordDecoder.requireComplete(good)).isSameAs(good);
  }
}
