package io.trainyard.contract.encoder;

import io.trainyard.contract.internal.compat.ReleasedForm.EncoderField;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All pretrained encoders. Clients of version 0.2.0 can read only the inputs of the first list.
 *
 * @param encoders those for pictures and texts
 * @param forecasters those for series
 */
public record EncoderList(
    List<EncoderView> encoders, List<EncoderView> forecasters, List<EncoderView> soundEncoders) {
  public EncoderList(
      List<EncoderView> encoders,
      @Nullable List<EncoderView> forecasters,
      @Nullable List<EncoderView> soundEncoders) {
    this.encoders = List.copyOf(encoders);
    this.forecasters = forecasters == null ? List.of() : List.copyOf(forecasters);
    this.soundEncoders = soundEncoders == null ? List.of() : List.copyOf(soundEncoders);
  }

  /** Sorts each encoder into its list. */
  public static EncoderList of(List<EncoderView> all) {
    return new EncoderList(
        taking(all, EncoderField.ENCODER),
        taking(all, EncoderField.FORECASTER),
        taking(all, EncoderField.SOUND_ENCODER));
  }

  private static List<EncoderView> taking(List<EncoderView> all, EncoderField field) {
    return all.stream().filter(encoder -> EncoderField.of(encoder.input()) == field).toList();
  }

  public List<EncoderView> all() {
    return Stream.of(encoders, forecasters, soundEncoders).flatMap(List::stream).toList();
  }
}
