package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.dataset.picture.PictureStyle.Ink;
import io.trainyard.contract.dataset.picture.PictureStyle.Measure;
import io.trainyard.contract.dataset.picture.PictureStyle.Paper;
import io.trainyard.contract.dataset.picture.PictureStyle.Place;
import java.util.List;
import java.util.Objects;

/** The styles of datasets that store none. */
public final class KnownStyles {
  /** The built-in MNIST stores no style, so that it keeps this id . */
  public static final String MNIST_ID =
      "f5b50ee7805e103b797bd37b37a29e6b24ccacab07b0d2ff945b7ec85551f573";

  /** What {@link StyleMeasurement} finds in MNIST. */
  public static final PictureStyle MNIST =
      new PictureStyle(
          new Paper(List.of(0), new Measure(0, 0, 0, false), 0),
          new Ink(
              true,
              new Measure(0.996, 1, 1, false),
              new Measure(0.035, 0.075, 0.277, false),
              false),
          new Place(
              new Measure(0.5, 0.714, 0.714, false),
              new Measure(0.5, 0.518, 0.536, false),
              new Measure(0.499, 0.517, 0.536, false),
              true),
          false);

  private static final Measure MIDDLE = new Measure(0.5, 0.5, 0.5, false);

  /**
   * The style of MNIST's description: 20 of 28 pixels, with the centre of mass in the middle. The
   * true stroke is unknown, so only very thin lines are widened.
   */
  private static final PictureStyle ASSUMED =
      new PictureStyle(
          MNIST.paper(),
          new Ink(true, MNIST.ink().contrast(), new Measure(0.035, 0.05, 0.277, false), false),
          new Place(new Measure(0.5, 20.0 / 28, 20.0 / 28, false), MIDDLE, MIDDLE, true),
          false);

  private KnownStyles() {}

  /** The style in which drawings are cut out for a model, also if none was measured. */
  public static PictureStyle orAssumed(PicturePreparation preparation) {
    return Objects.requireNonNullElse(preparation.style(), ASSUMED);
  }
}
