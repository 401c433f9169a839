package io.trainyard.node.service;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The weights of the pretrained encoders in the cluster. Blocking; thread-safe. */
public interface Encoders {
  /** Returns all encoders, in the order of {@link Encoder}. */
  List<EncoderView> list();

  EncoderView find(Encoder encoder);

  /**
   * Starts to fetch the weights, unless they are stored or on their way, and returns at once. They
   * come from the local cache, the folder in TRAINYARD_WEIGHTS_DIR or the hub.
   */
  EncoderView fetch(Encoder encoder);

  /** Ends the fetch, if there is one. The runs that wait for it fail. */
  EncoderView cancel(Encoder encoder);

  /**
   * Why the master clearly has no way to the weights, as a sentence; empty also if the hub is only
   * slow or busy. Takes a few seconds at most, and starts no fetch.
   */
  Optional<String> whyUnavailable(Encoder encoder);

  /**
   * Stores a file that a user has sent.
   *
   * @throws TrainyardException INVALID_REQUEST if it has other bytes than the pinned ones
   */
  void store(WeightsFile file, Path content) throws IOException;

  /**
   * Writes a stored file.
   *
   * @throws TrainyardException NOT_READY, before the first byte, if it is not stored
   */
  void copyTo(WeightsFile file, OutputStream out) throws IOException;
}
