package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.TextSlots;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.testing.SampleRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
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

    DatasetManifest oldTable = manifest(List.of(feature), null);
    ByteBuffer raw =
        ByteBuffer.allocate(6).putShort((short) 0).putFloat(feature.standardised(value));

    assertThat(samples(oldTable, raw.array())).containsExactly(ItemSample.row("a", List.of(shown)));
  }

  @Test
  void aStoredRowShowsItsTextAndItsLength() throws IOException {
    TablePreparation table =
        new TablePreparation(
            List.of(),
            List.of("review", "c"),
            true,
            "c",
            ",",
            List.of(new TextColumn("review", "", false, 16, 4)),
            null,
            null,
            null);
    ByteBuffer raw = ByteBuffer.allocate(22).putShort((short) 0).putFloat(0.5f);
    TextSlots.of(table).write(List.of("Zu spät"), raw);

    assertThat(samples(manifest(table.features(), table), raw.array()))
        .containsExactly(
            new ItemSample(
                "a",
                null,
                List.of("7"),
                Map.of("review", "Zu spät"),
                null,
                null,
                null,
                null,
                null,
                null));
  }

  private static List<ItemSample> samples(DatasetManifest manifest, byte[] raw) throws IOException {
    return ItemSampler.pick(CachedChunkSource.codecOf(manifest).unpack(raw), manifest);
  }

  private static DatasetManifest manifest(
      List<Feature> features, @Nullable TablePreparation table) {
    DatasetSplit none = new DatasetSplit(0, List.of());
    return SampleRecords.datasetManifest(
        DatasetManifest.TABULAR_CLASSIFICATION,
        List.of(1),
        1,
        List.of("a"),
        false,
        NumberFormat.FLOAT,
        features,
        none,
        none,
        none,
        table);
  }
}
