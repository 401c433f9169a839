package io.trainyard.cli.run;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** A command that sends a request for one run and prints the result. */
public abstract class SingleRunCommand extends ClusterCommand {
  @Parameters(index = "0", paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  SingleRunCommand(CommandContext context) {
    super(context);
  }

  /** Throws a UsageException if the arguments are invalid for every run. */
  abstract void check();

  /**
   * Sends the request.
   *
   * @param known the run before the request
   */
  abstract RunView send(RunsClient runs, RunView known);

  /** Describes the run after the request; the text must be safe to print. */
  abstract String describe(RunView changed);

  @Override
  public Integer call() {
    check();
    RunsClient runs = context.client().runs();
    RunView changed = send(runs, RunLookup.find(context.client(), run));
    // Not wrapped, because the text can be a note with its own line breaks.
    context.terminal().printResult(json, changed, List.of(describe(changed)));
    return ExitCode.OK;
  }

  @Command(name = "name", mixinStandardHelpOptions = true)
  public static final class Name extends SingleRunCommand {
    @Parameters(index = "1", paramLabel = "NAME", descriptionKey = "name")
    private String name = "";

    public Name(CommandContext context) {
      super(context);
    }

    @Override
    void check() {
      UsageException.ifRefused(() -> AnnotateRequest.named(name));
    }

    @Override
    RunView send(RunsClient runs, RunView known) {
      return runs.annotate(known.runId(), AnnotateRequest.named(name));
    }

    @Override
    String describe(RunView run) {
      return run.name() == null
          ? "Run " + run.runId() + " has no name."
          : "Run " + run.runId() + " has the name " + Words.safe(run.name()) + ".";
    }
  }

  /** {@code trainyard note}: shows or replaces the note of a run. */
  @Command(name = "note", mixinStandardHelpOptions = true)
  public static final class Note extends SingleRunCommand {
    @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", descriptionKey = "text")
    private @Nullable String text;

    public Note(CommandContext context) {
      super(context);
    }

    @Override
    void check() {
      String note = text;
      if (note != null) {
        UsageException.ifRefused(() -> AnnotateRequest.notes(note));
      }
    }

    @Override
    RunView send(RunsClient runs, RunView known) {
      return text == null ? known : runs.annotate(known.runId(), AnnotateRequest.notes(text));
    }

    @Override
    String describe(RunView run) {
      String notes = run.notes();
      return notes == null
          ? "Run " + run.runId() + " has no note."
          : notes.lines().map(Words::safe).collect(Collectors.joining(System.lineSeparator()));
    }
  }

  @Command(name = "priority", mixinStandardHelpOptions = true)
  public static final class Priority extends SingleRunCommand {
    @Parameters(index = "1", paramLabel = "N", descriptionKey = "n")
    private int priority;

    public Priority(CommandContext context) {
      super(context);
    }

    @Override
    void check() {
      UsageException.ifRefused(() -> new PriorityRequest(priority));
    }

    @Override
    RunView send(RunsClient runs, RunView known) {
      return runs.prioritize(known.runId(), priority);
    }

    @Override
    String describe(RunView run) {
      return "Run %s has priority %s; it is %s: %s"
          .formatted(run.runId(), run.priority(), run.state().name(), Words.safe(run.reason()));
    }
  }

  /** {@code trainyard tag}: adds, removes or lists the tags of a run. */
  @Command(name = "tag", mixinStandardHelpOptions = true)
  public static final class Tag extends SingleRunCommand {
    @Parameters(index = "1..*", arity = "0..*", paramLabel = "[+|-]TAG", descriptionKey = "tag")
    private List<String> changes = new ArrayList<>();

    public Tag(CommandContext context) {
      super(context);
    }

    @Override
    void check() {
      UsageException.ifRefused(() -> AnnotateRequest.tags(changes.stream().map(Tag::tag).toList()));
    }

    @Override
    RunView send(RunsClient runs, RunView known) {
      if (changes.isEmpty()) {
        return known;
      }
      Set<String> tags = new LinkedHashSet<>(known.tags());
      for (String change : changes) {
        if (change.startsWith("-")) {
          tags.remove(tag(change));
        } else {
          tags.add(tag(change));
        }
      }
      List<String> wanted = tags.stream().toList();
      return runs.annotate(
          known.runId(), UsageException.ifRefused(() -> AnnotateRequest.tags(wanted)));
    }

    @Override
    String describe(RunView run) {
      return run.tags().isEmpty()
          ? "Run " + run.runId() + " has no tags."
          : "Run " + run.runId() + ": " + Words.safe(String.join(", ", run.tags()));
    }

    private static String tag(String change) {
      return change.startsWith("+") || change.startsWith("-") ? change.substring(1) : change;
    }
  }
}
