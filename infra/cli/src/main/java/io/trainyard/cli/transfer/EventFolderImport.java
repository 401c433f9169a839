package io.trainyard.cli.transfer;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.system.script.events.EventRun;
import io.trainyard.system.script.events.EventRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Imports all trainings in a folder of TensorBoard's event files, and tells the user of each. */
record EventFolderImport(CommandContext context, Path root, boolean json) {
  /**
   * What {@code --json} prints.
   *
   * @param notices about files and folders that belong to no run
   */
  record Answer(List<EventImport.Result> runs, List<String> notices) {}

  void run() throws IOException {
    TerminalOutput terminal = context.terminal();
    TrainyardClient client = context.client();
    Answer answer = new Answer(new ArrayList<>(), new ArrayList<>());
    List<EventRun> runs = find(answer.notices());
    long total = runs.stream().mapToLong(EventRun::bytes).sum();
    AtomicLong done = new AtomicLong();
    for (EventRun run : runs) {
      EventImport.Result result;
      try (var line = new TransferProgressLine(terminal, !json, "Importing", "Finishing ...")) {
        result =
            new EventImport(client, run, name(run))
                .run(bytes -> line.moved(done.addAndGet(bytes), total));
      }
      answer.runs().add(result);
      if (!json) {
        terminal.print(sentence(result));
        result.notices().forEach(notice -> terminal.notice("  " + Words.safe(notice)));
      }
    }
    if (json) {
      terminal.printJson(answer);
    }
  }

  private List<EventRun> find(List<String> notices) throws IOException {
    AtomicLong done = new AtomicLong();
    List<EventRun> runs;
    try (var line = new TransferProgressLine(context.terminal(), !json, "Reading", "")) {
      runs = EventRuns.find(root, bytes -> line.moved(done.addAndGet(bytes), -1), notices::add);
    }
    if (!json || runs.isEmpty()) {
      notices.forEach(notice -> context.terminal().notice(Words.safe(notice)));
    }
    if (runs.isEmpty()) {
      throw new UsageException(
          "\"%s\" has no TensorBoard data. Event files have names such as events.out.tfevents.1700000000.host."
              .formatted(root));
    }
    return runs;
  }

  /** Returns the run's folder below the given one. Of a long path, the end says most. */
  private String name(EventRun run) {
    Path top = root.toAbsolutePath().normalize();
    Path folder = run.folder();
    boolean below = Files.isDirectory(top) && !folder.equals(top);
    String path = String.valueOf(below ? top.relativize(folder) : folder.getFileName());
    String name = Words.safe(path.replace(folder.getFileSystem().getSeparator(), "/"));
    int excess = name.length() - RunFieldLimits.MAX_NAME_LENGTH;
    if (excess > 0) {
      return "…" + name.substring(name.offsetByCodePoints(excess, 1));
    }
    return name.isBlank() ? "TensorBoard" : name;
  }

  private static String sentence(EventImport.Result run) {
    String archived =
        run.archived().isEmpty()
            ? ""
            : "; it replaces " + Words.all(run.archived(), "and") + ", now archived";
    return "Run %s (%s) %s%s."
        .formatted(run.runId(), run.name(), ImportCommand.done(run.status()), archived);
  }
}
