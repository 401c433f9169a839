package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EventIdCodecTest {
  private static final String CLUSTER = "cluster";
  private static final long LARGEST = 1L << 50;
  private final EventIdCodec runIds = new EventIdCodec(CLUSTER, StreamScope.of("run"));
  private final EventIdCodec clusterIds = new EventIdCodec(CLUSTER, StreamScope.of(null));

  @Test
  void readsTheIdsThatItWrites() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      for (StreamScope scope :
          new StreamScope[] {StreamScope.of("run-" + i), StreamScope.of(null)}) {
        EventIdCodec idCodec = new EventIdCodec(CLUSTER, scope);
        StreamCursor cursor = StreamCursor.zero();
        scope.sources().forEach(source -> cursor.set(source, random.nextLong(LARGEST)));

        StreamCursor read = idCodec.read(idCodec.write(cursor)).orElseThrow();

        assertThat(scope.sources()).allMatch(source -> read.at(source) == cursor.at(source));
      }
    }
  }

  @Test
  void writesAtMost300PrintableAsciiCharacters() {
    StreamCursor cursor = StreamCursor.zero();
    StreamScope.of(null).sources().forEach(source -> cursor.set(source, LARGEST));

    assertThat(clusterIds.write(cursor)).matches("[\\x21-\\x7e]{1,300}");
  }

  @Test
  void returnsNoCursorForIdsOfAnotherRunOrCluster() {
    String id = runIds.write(StreamCursor.zero());

    assertThat(new EventIdCodec(CLUSTER, StreamScope.of("other")).read(id)).isEmpty();
    assertThat(new EventIdCodec("another", StreamScope.of("run")).read(id)).isEmpty();
    assertThat(clusterIds.read(id)).isEmpty();
    assertThat(runIds.read(id)).isPresent();
  }

  @Test
  void rejectsOrResetsForgedIds() {
    Random random = new Random(2);
    String valid = runIds.write(StreamCursor.zero());
    for (int i = 0; i < 20_000; i++) {
      char[] forged = valid.toCharArray();
      forged[random.nextInt(forged.length)] = (char) random.nextInt(0x180);
      String id = new String(forged, 0, 1 + random.nextInt(forged.length));
      try {
        runIds
            .read(id)
            .ifPresent(cursor -> assertThat(cursor.at(StreamSources.JOURNAL)).isNotNegative());
      } catch (TrainyardException e) {
        assertThat(e.code()).isEqualTo(ErrorCode.INVALID_EVENT_ID);
      }
    }
    assertThatThrownBy(() -> runIds.read("1-" + "0".repeat(1_000_000)))
        .isInstanceOf(TrainyardException.class);
  }
}
