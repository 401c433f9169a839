package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.archive.FloatArray;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExchangeArrayTest {
  private final InMemoryExchange exchange = new InMemoryExchange();

  @ParameterizedTest
  @CsvSource({"1, 1", "65000, 1", "65001, 2", "2080000, 32", "2080001, 3", "5000000, 5"})
  void comesBackWholeFromFewPiecesAndNoticesAMissingOne(int length, int pieces) {
    float[] values = new float[length];
    for (int i = 0; i < length; i++) {
      values[i] = i + 1;
    }
    ExchangeArray array = new ExchangeArray("array:", length);
    FloatArray fetched = FloatArray.zeros(length);

    array.store(exchange, FloatArray.of(values)::get);

    assertThat(array.keys()).hasSize(pieces).hasSameElementsAs(exchange.values.keySet());
    assertThat(array.fetch(exchange, fetched::put)).isTrue();
    assertThat(Arrays.mismatch(fetched.toArray(), values)).isEqualTo(-1);
    exchange.delete("array:" + (pieces - 1));
    assertThat(array.fetch(exchange, fetched::put)).isFalse();
  }
}
