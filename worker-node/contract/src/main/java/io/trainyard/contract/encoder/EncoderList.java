package io.trainyard.contract.encoder;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All pretrained encoders.
 *
 * @param encoders those for pictures and texts
 * @param forecasters those for series; apart, because clients of version 0.2.0 cannot read their
 *     input
 */
public record EncoderList(List<EncoderView> encoders, List<EncoderView> forecasters) {
  public EncoderList(List<EncoderView> encoders, @Nullable List<EncoderView> forecasters) {
    this.encoders = List.copyOf(encoders);
    this.forecasters = forecasters == null ? List.of() : List.copyOf(forecasters);
  }

  /** Puts each into its list. */
  public EncoderList(List<EncoderView> all) {
    this(
        all.stream().filter(one -> one.input() != Encoder.Input.SERIES).toList(),
        all.stream().filter(one -> one.input() == Encoder.Input.SERIES).toList());
  }

  public List<EncoderView> all() {
    return Stream.concat(encoders.stream(), forecasters.stream()).toList();
  }
}
