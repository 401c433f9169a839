package io.trainyard.cli.train;

import picocli.CommandLine.Option;

/** The options of all commands that submit a run. */
final class FollowOptions {
  @Option(
      names = "--detach",
      description = "Exit as soon as the cluster has accepted the run, instead of following it.")
  private boolean detach;

  @Option(names = "--json", description = "Print JSON, one object per line, for each event.")
  private boolean json;

  boolean detach() {
    return detach;
  }

  boolean json() {
    return json;
  }
}
