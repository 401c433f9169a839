package io.trainyard.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkLayout;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FilterImagesTest {
  @Test
  void showsALearnedFilterThroughTheWhitening() {
    NetworkLayout layout = layout(ItemShape.of(8, 8), "whiten, gelu, conv 4, relu");
    float[] parameters = new float[(int) layout.parameterCount()];
    // Whitening filter 5 has a weight at its top right, and learned filter 1 reads it at its bottom
    // left.
    parameters[offset(layout, "whiten1") + 5 * 4 + 1] = 2;
    parameters[offset(layout, "conv1") + (8 + 5) * 9 + 6] = 3;

    List<LayerImages.Layer> layers =
        new FilterImages(layout, FloatArray.of(parameters)).images().layers();

    assertThat(layers).extracting(LayerImages.Layer::kind).containsExactly("whiten", "conv");
    assertThat(layers.get(1).shape()).containsExactly(4, 4, 4, 1);
    double[] expected = new double[64];
    expected[16 + 2 * 4 + 1] = 6;
    assertThat(layers.get(1).values()).containsExactly(expected, within(1e-6));
  }

  @Test
  void showsTheUnitsOfADenseLayerAsSmallPictures() {
    NetworkLayout layout = layout(ItemShape.of(40, 64, 3), "flatten, dense 70, relu");
    float[] parameters = new float[(int) layout.parameterCount()];
    // The network has its channels first: this is the green of row 2 and column 6.
    parameters[offset(layout, "dense1") + (40 + 2) * 64 + 6] = 4;

    LayerImages.Layer layer =
        new FilterImages(layout, FloatArray.of(parameters)).images().layers().get(0);

    assertThat(layer.total()).isEqualTo(70);
    assertThat(layer.shape()).containsExactly(64, 20, 32, 3);
    assertThat(layer.values()[(32 + 3) * 3 + 1]).isEqualTo(1);
  }

  private static NetworkLayout layout(ItemShape item, String layers) {
    return NetworkLayout.of(
        ModelType.CNN, item, 2, new Hyperparameters(1, 8, 0.001, 1, Map.of("layers", layers)));
  }

  private static int offset(NetworkLayout layout, String layer) {
    return (int)
        layout.description().tensors().stream()
            .filter(tensor -> tensor.name().equals(layer + ".weight"))
            .findFirst()
            .orElseThrow()
            .offset();
  }
}
