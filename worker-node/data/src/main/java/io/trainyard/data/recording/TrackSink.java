package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import java.io.IOException;

/** Receives what a file of recordings holds. */
@FunctionalInterface
public interface TrackSink {
  void add(Track track) throws IOException;

  /** A recording that cannot be read. */
  default void fault(DatasetFault fault) throws IOException {}

  /** What people should know about the way a file was read. */
  default void note(String sentence) {}
}
