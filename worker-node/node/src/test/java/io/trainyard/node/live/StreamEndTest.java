package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.store.testing.TestStores;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StreamEndTest {
  /** One thread queues the last events while another finds the queue empty, but only rarely. */
  private static final int STREAMS = 5_000;

  @Test
  void everyStreamDeliversTheResultBeforeItEnds() throws Exception {
    try (TestStores stores = TestStores.embedded();
        LiveStreamFixture node = LiveStreamFixture.start(stores.emptyLog())) {
      node.succeed("run", node.running("run"));
      await().until(() -> node.live.eventIdAt("run", 0, 0).isPresent());

      for (int i = 0; i < STREAMS; i++) {
        RecordingSubscriber client = new RecordingSubscriber();
        node.live.subscribe("run", null, client);
        client.closed.get(1, TimeUnit.MINUTES);

        assertThat(client.named(LiveEventJson.RESULT)).as("stream %s", i).hasSize(1);
      }
    }
  }
}
