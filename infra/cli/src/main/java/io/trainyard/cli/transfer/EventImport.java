package io.trainyard.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.cli.await.Poller;
import io.trainyard.cli.terminal.ShutdownHook;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.system.file.Digests;
import io.trainyard.system.script.EventBatches;
import io.trainyard.system.script.events.EventRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Imports one training from its event files, as the run of a script. The run's id follows from the
 * files, and so do its batches, so a repeated import finds the run or completes it. An ended run
 * cannot change: if its files have grown, a new run takes its place, and it is archived.
 */
final class EventImport {
  /** The file in which a run keeps the checksums of its event files. */
  private static final String LISTING = "trainyard/event-files.txt";

  private static final Duration THROTTLED_PAUSE = Duration.ofMillis(200);

  /**
   * What has become of a training.
   *
   * @param status {@value ImportAnswer#IMPORTED} or {@value ImportAnswer#PRESENT}
   * @param archived the runs of earlier imports that had only a part of it
   */
  record Result(
      String status,
      String runId,
      String name,
      String folder,
      List<String> archived,
      List<String> notices) {}

  private final TrainyardClient client;
  private final EventRun events;
  private final String name;
  private final @Nullable String project;
  private final List<String> command;
  private final List<String> replaced = new ArrayList<>();
  private final Set<String> notices = new LinkedHashSet<>();
  private long stored;

  EventImport(TrainyardClient client, EventRun events, String name, @Nullable String project) {
    this.client = client;
    this.events = events;
    this.name = name;
    this.project = project;
    this.command = List.of("trainyard", "import", Words.safe(events.folder().toString()));
  }

  Result run(LongConsumer progress) {
    RunView run = findOrBegin();
    boolean present = run.state() == RunState.SUCCEEDED;
    if (present) {
      progress.accept(events.bytes());
    } else {
      send(run.runId(), progress);
    }
    List<String> archived = present ? List.of() : replaced;
    for (String id : archived) {
      var _ = client.runs().annotate(id, AnnotateRequest.archived(true));
    }
    return new Result(
        present ? ImportAnswer.PRESENT : ImportAnswer.IMPORTED,
        run.runId(),
        Objects.requireNonNullElse(run.name(), name),
        events.folder().toString(),
        archived,
        List.copyOf(notices));
  }

  private RunView findOrBegin() {
    String listing = sha256(events.listing());
    for (int generation = 0; ; generation++) {
      RunView run = begin(sha256(events.identity() + " " + generation)).orElse(null);
      if (run == null) {
        continue;
      }
      ScriptView script = Objects.requireNonNull(run.script());
      List<String> listings = script.files().stream().map(ScriptFile::id).toList();
      boolean open = !run.state().isTerminal();
      if ((open && listings.isEmpty())
          || (listings.contains(listing) && (open || run.state() == RunState.SUCCEEDED))) {
        return run;
      }
      // From another folder, it is a copy that was trained on in its own way.
      if (script.spec().command().equals(command) && !run.archived()) {
        if (open) {
          end(run.runId(), RunState.CANCELLED);
        }
        replaced.add(run.runId());
      }
    }
  }

  /** Returns empty if the run of this key was removed. */
  private Optional<RunView> begin(String key) {
    var request = new ScriptRequest(new ScriptSpec(command, null, null, null, project), name, null);
    try {
      return Optional.of(client.scripts().begin(request, key));
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.IDEMPOTENCY_CONFLICT) {
        throw e;
      }
      return Optional.ofNullable(e.problem().runId()).map(client.runs()::find);
    }
  }

  private void send(String runId, LongConsumer progress) {
    ShutdownHook interruption = new ShutdownHook("import", () -> end(runId, RunState.CANCELLED));
    interruption.install();
    try (Poller poller = Poller.onDaemonThread()) {
      storeListing(runId);
      EventBatches.cut(events, batch -> send(runId, batch, poller), notices::add, progress);
      end(runId, RunState.SUCCEEDED);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      interruption.close();
    }
  }

  private void storeListing(String runId) throws IOException {
    Path file = Files.createTempFile("trainyard-", ".txt");
    try {
      Files.writeString(file, events.listing());
      var _ = client.scripts().storeFile(runId, LISTING, file, (done, total) -> {});
    } finally {
      Files.delete(file);
    }
  }

  /** The master takes no batch while a run is over its rate of values, so this offers it again. */
  private void send(String runId, ScriptBatch batch, Poller poller) {
    if (batch.sequence() <= stored) {
      return;
    }
    try {
      ScriptReceipt receipt =
          poller.pollUntilPresent(() -> offer(runId, batch), THROTTLED_PAUSE).join();
      stored = receipt.sequence();
      notices.addAll(receipt.notices());
    } catch (CompletionException e) {
      throw e.getCause() instanceof TrainyardException refusal ? refusal : e;
    }
  }

  private Optional<ScriptReceipt> offer(String runId, ScriptBatch batch) {
    ScriptReceipt receipt = client.scripts().report(runId, new ScriptReport(List.of(batch), null));
    if (receipt.state().isTerminal()) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION,
          "Run %s (%s) was ended during its import. Import it again to get all of it."
              .formatted(runId, name));
    }
    return Optional.of(receipt).filter(it -> it.sequence() >= batch.sequence());
  }

  private void end(String runId, RunState state) {
    var _ = client.scripts().end(runId, new ScriptEnd(state, null, null));
  }

  private static String sha256(String text) {
    return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(UTF_8)));
  }
}
