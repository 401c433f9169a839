package io.trainyard.client.stream;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;

/** An event of an {@link EventStream}: either from the cluster or about the connection. */
public sealed interface StreamEvent {

  record Log(LogLine line) implements StreamEvent {}

  record Point(Metric metric) implements StreamEvent {}

  record Change(RunChange change) implements StreamEvent {}

  record Result(String runId, RunResult result) implements StreamEvent {}

  /** Some events were lost. The history of the run has those that Kafka still holds. */
  record Gap(String data) implements StreamEvent {}

  /** The stream could not resume after the last event and started again, so events may repeat. */
  record Reset(String data) implements StreamEvent {}

  /** The run has ended, and with it the stream. */
  record End(String data) implements StreamEvent {}

  /** An event that cannot be read. */
  record Unknown(String name, String data) implements StreamEvent {

    /** The event as it was sent, safe to print. */
    public String text() {
      return Words.safe(name + " " + data);
    }
  }

  record Connected() implements StreamEvent {}

  /** The connection broke. The stream reconnects after the delay. */
  record Disconnected(String why, Duration retryIn) implements StreamEvent {}

  /** The cluster rejected the stream permanently. No event follows. */
  record Refused(TrainyardException why) implements StreamEvent {}
}
