package io.trainyard.cli.train;

import picocli.CommandLine.Option;

/** The options of all commands that submit a run. */
final class FollowOptions {
  @Option(names = "--detach", descriptionKey = "follow-options.detach")
  private boolean detach;

  @Option(names = "--json", descriptionKey = "follow-options.json")
  private boolean json;

  boolean detach() {
    return detach;
  }

  boolean json() {
    return json;
  }
}
