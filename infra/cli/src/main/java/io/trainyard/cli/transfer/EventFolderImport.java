package io.trainyard.cli.transfer;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.system.script.events.EventRun;
import io.trainyard.system.script.events.EventRuns;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Imports all trainings in a folder of TensorBoard's event files, and tells the user of each. */
record EventFolderImport(CommandContext context, Path root, boolean json) {
  /** While one run waits for the master, the others decode their files. */
  private static final int LANES = 3;

  /**
   * What {@code --json} prints.
   *
   * @param notices about files and folders that belong to no run
   */
  record Answer(List<EventImport.Result> runs, List<String> notices) {}

  void run() throws IOException, InterruptedException {
    TerminalOutput terminal = context.terminal();
    TrainyardClient client = context.client();
    Answer answer = new Answer(new ArrayList<>(), new ArrayList<>());
    List<EventRun> runs = find(answer.notices());
    long total = runs.stream().mapToLong(EventRun::bytes).sum();
    AtomicLong done = new AtomicLong();
    try (var line = new TransferProgressLine(terminal, !json, "Importing", "Finishing ...")) {
      for (var work : begin(client, runs, bytes -> line.moved(done.addAndGet(bytes), total))) {
        EventImport.Result result = FutureWait.await(work);
        answer.runs().add(result);
        if (!json) {
          terminal.redraw("");
          terminal.print(sentence(result));
          result.notices().forEach(notice -> terminal.notice("  " + Words.safe(notice)));
        }
      }
    }
    if (json) {
      terminal.printJson(answer);
    }
  }

  /** Copies of one training share a lane, because each must find the run of the one before. */
  private List<CompletableFuture<EventImport.Result>> begin(
      TrainyardClient client, List<EventRun> runs, LongConsumer progress) {
    List<ExecutorService> lanes =
        Stream.generate(() -> Executors.newSingleThreadExecutor(DaemonThreads.named("import")))
            .limit(LANES)
            .toList();
    String project = ScriptSpec.projectOf(root.toAbsolutePath().normalize());
    Map<String, Integer> numbers = new HashMap<>();
    List<CompletableFuture<EventImport.Result>> imports = new ArrayList<>();
    for (EventRun run : runs) {
      int lane = numbers.computeIfAbsent(run.identity(), _ -> numbers.size()) % LANES;
      imports.add(
          CompletableFuture.supplyAsync(
              () -> new EventImport(client, run, name(run), project).run(progress),
              lanes.get(lane)));
    }
    lanes.forEach(ExecutorService::shutdown);
    return imports;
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
