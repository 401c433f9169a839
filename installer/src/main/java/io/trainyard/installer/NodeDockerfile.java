package io.trainyard.installer;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the Dockerfile of the nodes for a package, which has no sources: the last stage of the
 * original one, with the packaged jars.
 */
final class NodeDockerfile {
  private static final Pattern BASE = Pattern.compile("(?m)^ARG JRE_IMAGE=.*\\n");
  private static final String LAST_STAGE = "FROM ${JRE_IMAGE}";
  private static final String BUILT = "COPY --from=build /app/lib ";
  private static final String PACKAGED =
      "COPY lib/node lib/cassandra/cassandra-[0-9]*.jar lib/cli/local-cluster-*.jar ";

  private NodeDockerfile() {}

  /** Converts the Dockerfile that builds from the sources, if it has the expected form. */
  static String ofJars(String ofSources) {
    Matcher base = BASE.matcher(ofSources);
    int last = ofSources.indexOf(LAST_STAGE);
    if (!base.find() || last < 0 || !ofSources.contains(BUILT)) {
      throw new IllegalArgumentException(
          "The Dockerfile of the nodes does not have the expected form.");
    }
    return "# Master and workers, from the jars of this Trainyard.\n"
        + base.group()
        + "\n"
        + ofSources.substring(last).replace(BUILT, PACKAGED);
  }
}
