package io.trainyard.cli.script;

import io.trainyard.client.ScriptsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The run of a local script at the master. If that is away at first, the run begins with the first
 * request that arrives. Thread-safe.
 */
final class ScriptRun implements ScriptSink {
  private static final String FILE = "run.json";

  /** With this, a later command can deliver the spool. */
  record Saved(
      ScriptRequest request, String key, @Nullable String runId, @Nullable Integer attempt) {}

  private final Supplier<TrainyardClient> clients;
  private final ScriptMessages messages;
  private volatile Saved saved;
  private @Nullable TrainyardClient client;
  private volatile long answeredAt;
  private volatile boolean several;
  private @Nullable Resumption resumed;

  /** Null for a further run. */
  private volatile @Nullable String name = "the first run";

  private ScriptRun(Supplier<TrainyardClient> clients, Saved saved, ScriptMessages messages) {
    this.clients = clients;
    this.saved = saved;
    this.messages = messages;
  }

  /** Throws a refusal, so that the script does not start. An outage does not keep it waiting. */
  static ScriptRun begin(
      Supplier<TrainyardClient> clients, ScriptRequest request, ScriptMessages messages) {
    ScriptRun run =
        new ScriptRun(
            clients, new Saved(request, UUID.randomUUID().toString(), null, null), messages);
    try {
      var _ =
          CompletableFuture.supplyAsync(run::begun, DaemonThreads.perTask("script-begin"))
              .completeOnTimeout("", 5, TimeUnit.SECONDS)
              .join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof TrainyardException failure)) {
        throw e;
      } else if (failure.code().status() != 503) {
        throw failure;
      }
    }
    return run;
  }

  /** Waits for the master, because only that knows from which steps the script counts on. */
  static ScriptRun resume(
      Supplier<TrainyardClient> clients,
      String id,
      ScriptRequest request,
      ScriptMessages messages) {
    String key = UUID.randomUUID().toString();
    RunView view = clients.get().scripts().begin(request, id, key);
    messages.say("This is attempt %d of run %s.".formatted(view.attempt(), id));
    ScriptRun run = new ScriptRun(clients, new Saved(request, key, id, view.attempt()), messages);
    run.resumed = Objects.requireNonNull(view.script()).resumed();
    return run;
  }

  Optional<Resumption.Steps> earlierSteps() {
    return Optional.ofNullable(resumed).map(Resumption::steps);
  }

  @Override
  public Optional<Integer> resumedAttempt() {
    return Optional.ofNullable(saved.attempt());
  }

  private ScriptsClient scripts() {
    return client().scripts().ofAttempt(saved.attempt());
  }

  static Optional<ScriptRun> savedIn(
      Path spool, Supplier<TrainyardClient> clients, ScriptMessages messages) throws IOException {
    Path file = spool.resolve(FILE);
    return file.toFile().length() == 0
        ? Optional.empty()
        : Optional.of(
            new ScriptRun(clients, Json.read(Files.readAllBytes(file), Saved.class), messages));
  }

  void saveIn(Path spool) throws IOException {
    Files.write(spool.resolve(FILE), Json.bytes(saved));
  }

  @Override
  public Optional<String> id() {
    return Optional.ofNullable(saved.runId());
  }

  /** A cluster that was restarted may have other ports, so a silent one is looked up again. */
  private synchronized TrainyardClient client() {
    if (client == null || System.nanoTime() - answeredAt > TimeUnit.SECONDS.toNanos(20)) {
      client = clients.get();
      answeredAt = System.nanoTime();
    }
    return client;
  }

  private synchronized String begun() {
    String id = saved.runId();
    if (id == null) {
      Named run = Named.of(client().scripts().begin(saved.request(), saved.key()));
      id = run.id();
      name = run.name();
      saved = new Saved(saved.request(), saved.key(), id, null);
      messages.say("This is run " + id + ".");
    }
    return id;
  }

  @Override
  public ScriptReceipt report(ScriptReport report) {
    ScriptReceipt receipt = scripts().report(begun(), report);
    answeredAt = System.nanoTime();
    warn(receipt.findings());
    return receipt;
  }

  @Override
  public void storeFile(String name, Path content) {
    var _ = scripts().storeFile(begun(), name, content, TransferProgress.NONE);
  }

  /** Among several runs, a finding must say to which it belongs. */
  @Override
  public Named label(ScriptTraining training) {
    Named run = Named.of(scripts().training(begun(), training));
    several = several || training.number() > 1;
    name = training.number() == 1 ? run.name() : name;
    return run;
  }

  @Override
  public ScriptSink forRun(String runId) {
    var run =
        new ScriptRun(this::client, new Saved(saved.request(), saved.key(), runId, null), messages);
    run.name = null;
    return run;
  }

  /** The host prints the findings of further runs. */
  private void warn(List<Finding> findings) {
    String own = name;
    if (own != null) {
      messages.warn(several ? "Warning for " + own : "Warning", findings);
    }
  }

  @Override
  public void notice(String sentence) {
    messages.say(sentence);
  }

  @Override
  public void end(ScriptEnd end) {
    ScriptView script = scripts().end(begun(), end).script();
    warn(script == null ? List.of() : script.summary().findings());
  }
}
