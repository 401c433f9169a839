package io.trainyard.desktop.page.run.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.LayerView;
import io.trainyard.desktop.page.SampleNetworks;
import java.util.List;
import org.junit.jupiter.api.Test;

class LayerGroupTest {
  @Test
  void anActivationJoinsItsLayerButNotAResidualBlock() {
    List<LayerView> table =
        List.of(
            SampleNetworks.layer("conv", 1, null, 10, 8),
            SampleNetworks.layer("relu", 2, null, 0, 8),
            SampleNetworks.layer("dropout", 3, null, 0, 8),
            SampleNetworks.layer("residual", 4, null, 0, 8),
            SampleNetworks.layer("conv", 5, "residual4", 10, 8),
            SampleNetworks.layer("relu", 6, null, 0, 8),
            SampleNetworks.layer("output", null, null, 10, 2));

    assertThat(LayerGroup.of(table))
        .map(LayerGroup::text)
        .containsExactly("conv, relu, dropout", "residual", "conv", "relu", "output");
  }
}
