package io.trainyard.cli.command;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import java.time.Clock;
import java.util.stream.Stream;

/** What the commands that use a cluster share. */
public record CommandContext(TerminalOutput terminal, ClusterAccess cluster, Clock clock) {
  public TrainyardClient client() {
    return cluster.client();
  }

  /** Starts the cluster if necessary. With JSON output, its progress goes to the error stream. */
  public TrainyardClient ensureUp(boolean json) {
    return cluster.ensureUp(json ? terminal.errorConsole() : terminal.console());
  }

  public TimeFormat times() {
    return new TimeFormat(clock);
  }

  public DatasetNames datasetNames(Stream<String> references) {
    return DatasetNames.load(client().datasets(), references);
  }

  /** Loads the names of datasets for a table. JSON has their ids, and needs no request for that. */
  public DatasetNames datasetNames(boolean json, Stream<String> references) {
    return json ? DatasetNames.NONE : datasetNames(references);
  }
}
