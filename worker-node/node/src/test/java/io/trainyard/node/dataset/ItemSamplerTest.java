package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ItemSamplerTest {

  @ParameterizedTest
  @CsvSource({
    "0, 0.3816, 0.8061, 0",
    "0, 32.2042, 49.6934, 0",
    "0, 1000000.5, 3.5, 0",
    "7.25, 32.2042, 49.6934, 7.25",
    "-0.0015, 0.01, 0.2, -0.0015",
    "512.33, 32.2042, 49.6934, 512.33",
    "12345678, 9000000, 2500000, 1.2346E7",
  })
  void aStoredNumberIsShownAsItWasInTheTable(
      double value, double mean, double deviation, String shown) throws IOException {
    Feature feature = new Feature("fare", mean, deviation);

    List<ItemSample> samples =
        ItemSampler.pick(
            new OneNumber(feature.standardised(value)), List.of("a"), List.of(feature));

    assertThat(samples).containsExactly(ItemSample.row("a", List.of(shown)));
  }

  /** A dataset with a single item. */
  private record OneNumber(float stored) implements IndexedItems {
    @Override
    public long items() {
      return 1;
    }

    @Override
    public ItemShape itemShape() {
      return ItemShape.of(1);
    }

    @Override
    public NumberFormat format() {
      return NumberFormat.FLOAT;
    }

    @Override
    public int classes() {
      return 1;
    }

    @Override
    public void read(long index, ByteBuffer into) {
      into.putFloat(stored);
    }

    @Override
    public int label(long index) {
      return 0;
    }
  }
}
