package io.trainyard.cli.script;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.Secrets;
import io.trainyard.localcluster.script.UncommittedChanges;
import io.trainyard.system.file.Digests;
import io.trainyard.system.script.BundledClient;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.ScriptLaunch;
import io.trainyard.system.thread.DaemonThreads;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a script on this computer. */
record LocalScript(CommandContext context, boolean json, ScriptMessages messages) {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Path FOLDER = Path.of("").toAbsolutePath();
  private static final int NOT_STARTED = 127;

  /** Returns the script's exit code. */
  int run(ScriptRequest request, @Nullable String resume, Map<String, String> variables)
      throws IOException, InterruptedException {
    List<String> command = request.script().command();
    var uncommitted = new UncommittedChanges(Secrets.hiding(command, Map.of()), messages::say);
    // Neither needs the cluster, so they overlap with the search for it.
    Executor meanwhile = DaemonThreads.perTask("script-preparation");
    var changes = CompletableFuture.supplyAsync(() -> uncommitted.in(FOLDER), meanwhile);
    var outputs = new ScriptEcho(context.terminal().console(), messages);
    var echo = CompletableFuture.supplyAsync(() -> outputs.open(json), meanwhile);
    try {
      var _ = context.ensureUp(true);
    } catch (TrainyardException e) {
      // The host of a joined cluster may return while the script runs.
      if (e.code() != ErrorCode.MASTER_UNAVAILABLE) {
        throw e;
      }
    }
    ScriptLaunch launch = new ScriptLaunch(command, FOLDER, withHooks(variables), echo.join());
    byte[] diff = changes.join().orElse(null);
    if (resume != null) {
      // The run must have its end, and takes nothing from its earlier attempt after the resume.
      deliverEarlier(spools(), null);
    }
    ScriptRun run =
        resume == null
            ? ScriptRun.begin(context::client, request, messages)
            : ScriptRun.resume(
                context::client,
                RunLookup.find(context.client(), resume).runId(),
                request,
                messages);
    return track(run, launch, diff);
  }

  private Map<String, String> withHooks(Map<String, String> variables) throws IOException {
    Console console = context.terminal().console();
    BundledClient client =
        BundledClient.cachedIn(console.ownHome().folder().resolve("cache", "python"));
    Map<String, String> hooked = new HashMap<>(variables);
    hooked.put(
        "PYTHONPATH", client.pythonPath(console.environment().getOrDefault("PYTHONPATH", "")));
    return hooked;
  }

  private int track(ScriptRun run, ScriptLaunch launch, byte @Nullable [] diff)
      throws IOException, InterruptedException {
    Path spools = spools();
    Path spool = spools.resolve(UUID.randomUUID().toString());
    try (ScriptHost host = ScriptHost.open(spool, run);
        Interruption interruption = new Interruption(host)) {
      run.saveIn(spool);
      run.earlierSteps().ifPresent(host::continueAfter);
      if (diff != null) {
        host.keepChanges(new ByteArrayInputStream(diff));
      }
      Thread earlier = DaemonThreads.unstarted("earlier-runs", () -> deliverEarlier(spools, spool));
      earlier.start();
      ScriptEnd end = interruption.after(host.run(launch));
      int code = Objects.requireNonNullElse(end.exitCode(), NOT_STARTED);
      interruption.exitWith(code);
      boolean delivered = finish(host, end);
      conclude(run.id().orElse(null), end, code, delivered);
      if (delivered) {
        earlier.join(PATIENCE.toMillis());
      }
      return code;
    }
  }

  /** Each cluster has a folder of its own, so that no run is delivered to another one. */
  private Path spools() {
    byte[] identity = context.cluster().identity().getBytes(StandardCharsets.UTF_8);
    String cluster = HexFormat.of().formatHex(Digests.sha256().digest(identity), 0, 8);
    return context.terminal().console().ownHome().folder().resolve("run-spool").resolve(cluster);
  }

  private boolean finish(ScriptHost host, ScriptEnd end) throws InterruptedException {
    CompletableFuture<Boolean> slow =
        new CompletableFuture<Boolean>().completeOnTimeout(true, 3, TimeUnit.SECONDS);
    var _ =
        slow.thenRun(() -> messages.say("The script has ended. Sending the rest of its run ..."));
    try {
      return host.finish(end, PATIENCE);
    } finally {
      slow.cancel(false);
    }
  }

  private void conclude(@Nullable String id, ScriptEnd end, int code, boolean delivered) {
    messages.ended(id, end.state(), end.reason());
    if (!delivered) {
      messages.say("A part of it waits on this computer. The next `trainyard run` sends it.");
    }
    if (json) {
      context
          .terminal()
          .printJson(
              new ScriptMessages.Result(
                  id, end.state().name(), end.reason(), code, delivered, null));
    }
  }

  private void deliverEarlier(Path spools, @Nullable Path own) {
    for (File spool : Objects.requireNonNullElse(spools.toFile().listFiles(), new File[0])) {
      var earlier = new ScriptMessages(context.terminal(), "An earlier run: ");
      try {
        ScriptRun run =
            spool.toPath().equals(own)
                ? null
                : ScriptRun.savedIn(spool.toPath(), context::client, earlier).orElse(null);
        if (run != null && ScriptHost.deliver(spool.toPath(), run, PATIENCE)) {
          run.id().ifPresent(id -> messages.say("The rest of the earlier run " + id + " is sent."));
        }
      } catch (IOException | RuntimeException e) {
        earlier.say(spool + " cannot be sent; delete it to discard it. " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
