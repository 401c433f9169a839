package io.trainyard.desktop.page;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Previews of networks as a master answers them. */
public final class SampleNetworks {
  public static final String PATH = "/api/v1/networks/";
  public static final String PLAIN = "conv 8, relu, maxpool 2, dense 24";

  private SampleNetworks() {}

  /** The network {@link #PLAIN}, with 49,466 parameters. */
  public static NetworkPreview plain() {
    return of(
        PLAIN,
        layer("conv", 1, null, 224, 8, 32, 32),
        layer("relu", 2, null, 0, 8, 32, 32),
        layer("maxpool", 3, null, 0, 8, 16, 16),
        layer("dense", 4, null, 49_176, 24),
        layer("output", null, null, 66, 2));
  }

  /** Its block has a shortcut of 64 parameters. */
  public static NetworkPreview residual() {
    return of(
        "residual(conv 16 stride 2), globalavgpool",
        layer("residual", 1, null, 0, 16, 16, 16),
        layer("conv", 2, "residual1", 448, 16, 16, 16),
        new LayerView("shortcut", "conv", "", null, "residual1", true, List.of(16, 16, 16), 64, 0),
        layer("globalavgpool", 3, null, 0, 16),
        layer("output", null, null, 34, 2));
  }

  public static NetworkPreview refused(TrainyardException fault) {
    return NetworkPreview.refused(ModelType.CNN, null, fault.problem());
  }

  public static NetworkPreview of(String text, LayerView... layers) {
    long parameters = Stream.of(layers).mapToLong(LayerView::parameters).sum();
    return new NetworkPreview(
        ModelType.CNN, null, text, List.of(3, 32, 32), List.of(layers), parameters, 0, 300, null);
  }

  public static LayerView layer(
      String kind,
      @Nullable Integer number,
      @Nullable String block,
      long parameters,
      Integer... shape) {
    return new LayerView(
        kind + number, kind, kind, number, block, false, List.of(shape), parameters, 0);
  }
}
