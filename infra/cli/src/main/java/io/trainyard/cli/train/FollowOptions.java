package io.trainyard.cli.train;

import picocli.CommandLine.Option;

/** The options of all commands that submit a run. */
final class FollowOptions {
  @Option(names = "--detach", descriptionKey = "follow-options.detach")
  boolean detach;

  @Option(names = "--json", descriptionKey = "follow-options.json")
  boolean json;
}
