package io.trainyard.contract.encoder;

import java.util.List;

/** All pretrained encoders. */
public record EncoderList(List<EncoderView> encoders) {
  public EncoderList {
    encoders = List.copyOf(encoders);
  }
}
