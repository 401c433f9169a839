package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import java.io.IOException;

/** Receives what a file of recordings holds. */
@FunctionalInterface
public interface TrackSink {
  void add(Track track) throws IOException;

  default void fault(DatasetFault fault) throws IOException {}

  /** Receives a sentence about how the file was read. */
  default void note(String sentence) {}

  /** Reports a recording in which no table has the steps of one sensor. */
  default void noSensor(String recording) throws IOException {
    fault(DatasetFault.ofFile(recording, ImportNote.FAULT_NO_SENSOR.sentence()));
  }
}
