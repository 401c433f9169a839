package io.trainyard.contract.internal.kind;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SoundPreparation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of data by their names in manifests, views and previews. Code that has no {@link
 * Preparation} switches over it, so the compiler names each list that lacks a new kind.
 */
@SuppressWarnings("ImmutableEnumChecker") // Axes has only strings
public enum DatasetKind {
  TABLE(DatasetManifest.TABULAR_CLASSIFICATION, null),
  PICTURE(DatasetManifest.IMAGE_CLASSIFICATION, null),
  SERIES(DatasetManifest.SERIES_CLASSIFICATION, new Axes("recordings", "channels", "step")),
  FORECAST("time-series-forecast", null),
  SOUND("audio-classification", null);

  private final String key;
  private final @Nullable Axes axes;

  DatasetKind(String key, @Nullable Axes axes) {
    this.key = key;
    this.axes = axes;
  }

  /**
   * The English words for items of two dimensions whose rows have names.
   *
   * @param items in the plural
   * @param rows in the plural
   * @param position one place in a row
   */
  public record Axes(String items, String rows, String position) {}

  /** Throws a NoSuchElementException for an unknown key, which an import refuses. */
  public static DatasetKind named(String key) {
    return Stream.of(values()).filter(kind -> kind.key.equals(key)).findFirst().orElseThrow();
  }

  /** Returns the name that {@link DatasetManifest#kind} stores. */
  public String key() {
    return key;
  }

  /**
   * Returns whether the items are examples that were made from the user's rows, so that neither
   * their shape nor the range of their label says anything about these.
   */
  public boolean makesExamples() {
    return this == FORECAST;
  }

  /** What an item holds, in English, if the count of its numbers would mislead. */
  public Optional<String> describeItem(List<Integer> shape) {
    BigDecimal samples = BigDecimal.valueOf(shape.get(0));
    BigDecimal seconds =
        samples.divide(BigDecimal.valueOf(SoundPreparation.RATE), new MathContext(2));
    return this == SOUND
        ? Optional.of("up to " + seconds.stripTrailingZeros().toPlainString() + " s of sound")
        : Optional.empty();
  }

  /** Returns empty if the shape of an item says enough. */
  public Optional<Axes> axes() {
    return Optional.ofNullable(axes);
  }
}
