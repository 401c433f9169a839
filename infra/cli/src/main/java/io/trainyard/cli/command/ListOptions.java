package io.trainyard.cli.command;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that lists what people have submitted. */
public final class ListOptions {
  private static final int MAX_LIMIT = 500;

  @Option(names = "--mine", descriptionKey = "list.mine")
  public boolean mine;

  @Option(names = "--json", description = ClusterCommand.JSON_HELP)
  public boolean json;

  public <T> List<T> wanted(
      CommandContext context, List<T> things, Function<T, @Nullable String> submittedBy) {
    return mine ? context.client().people().own(things, submittedBy) : things;
  }

  /** The sentence for an empty list. */
  public String none(String things, String advice) {
    return ((mine ? "You have no " : "There are no ") + things + " yet. " + advice).strip();
  }

  /** Checks the value of {@code --limit}. */
  public static void checkLimit(int limit) {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new UsageException("--limit must be from 1 to " + MAX_LIMIT + ", not " + limit + ".");
    }
  }
}
