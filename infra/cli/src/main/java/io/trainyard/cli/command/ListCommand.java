package io.trainyard.cli.command;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that lists what people have submitted. */
public abstract class ListCommand extends ClusterCommand {
  private static final int MAX_LIMIT = 500;

  @Option(names = "--mine", descriptionKey = "list.mine")
  protected boolean mine;

  protected ListCommand(CommandContext context) {
    super(context);
  }

  protected <T> List<T> wanted(List<T> things, Function<T, @Nullable String> submittedBy) {
    return mine ? context.client().people().own(things, submittedBy) : things;
  }

  /** The sentence for an empty list. */
  protected String none(String things, String advice) {
    return ((mine ? "You have no " : "There are no ") + things + " yet. " + advice).strip();
  }

  /** Checks the value of {@code --limit}. */
  public static void checkLimit(int limit) {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new UsageException("--limit must be from 1 to " + MAX_LIMIT + ", not " + limit + ".");
    }
  }
}
