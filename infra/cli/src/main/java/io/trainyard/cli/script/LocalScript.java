package io.trainyard.cli.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.file.Digests;
import io.trainyard.contract.internal.script.ScriptHost;
import io.trainyard.contract.internal.script.ScriptLaunch;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.localcluster.install.SystemRequirements;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a script on this computer. Its own words go to the error stream. */
record LocalScript(CommandContext context, boolean json) {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int NOT_STARTED = 127;

  /** The result with {@code --json}. Only a run that has never reached the master has no id. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Result(
      @Nullable String runId,
      RunState state,
      @Nullable String reason,
      int exitCode,
      boolean delivered) {}

  /** Returns the script's exit code. */
  int run(ScriptRequest request) throws IOException, InterruptedException {
    try {
      var unused = context.ensureUp(true);
    } catch (TrainyardException e) {
      // The host of a joined cluster may return while the script runs.
      if (e.code() != ErrorCode.MASTER_UNAVAILABLE) {
        throw e;
      }
    }
    return track(ScriptRun.begin(context::client, request, this::say), request);
  }

  private int track(ScriptRun run, ScriptRequest request) throws IOException, InterruptedException {
    Path spools = spools();
    Path spool = spools.resolve(UUID.randomUUID().toString());
    try (ScriptHost host = ScriptHost.open(spool, run);
        Interruption interruption = new Interruption(host)) {
      run.saveIn(spool);
      Thread earlier = new Thread(() -> deliverEarlier(spools, spool), "earlier-runs");
      earlier.setDaemon(true);
      earlier.start();
      ScriptEnd end =
          interruption.after(
              host.run(
                  new ScriptLaunch(
                      request.script().command(), Path.of("").toAbsolutePath(), Map.of(), echo())));
      int code = Objects.requireNonNullElse(end.exitCode(), NOT_STARTED);
      interruption.exitWith(code);
      boolean delivered = finish(host, end);
      conclude(new Result(run.id().orElse(null), end.state(), end.reason(), code, delivered));
      if (delivered) {
        earlier.join(PATIENCE.toMillis());
      }
      return code;
    }
  }

  /** Each cluster has a folder of its own, so that no run is delivered to another one. */
  private Path spools() {
    byte[] token = context.cluster().token().getBytes(StandardCharsets.UTF_8);
    String cluster = HexFormat.of().formatHex(Digests.sha256().digest(token), 0, 8);
    return context.terminal().console().ownHome().folder().resolve("run-spool").resolve(cluster);
  }

  private boolean finish(ScriptHost host, ScriptEnd end) throws InterruptedException {
    CompletableFuture<Boolean> slow =
        new CompletableFuture<Boolean>().completeOnTimeout(true, 3, TimeUnit.SECONDS);
    var unused = slow.thenRun(() -> say("The script has ended. Sending the rest of its run ..."));
    try {
      return host.finish(end, PATIENCE);
    } finally {
      slow.cancel(false);
    }
  }

  private void conclude(Result result) {
    String run = result.runId() == null ? "The run" : "Run " + result.runId();
    String reason = result.reason() == null ? "." : ": " + result.reason();
    say(
        switch (result.state()) {
          case SUCCEEDED -> run + " succeeded.";
          case CANCELLED -> run + " was stopped" + reason;
          default -> run + " failed" + reason;
        });
    if (!result.delivered()) {
      say("A part of it waits on this computer. The next `trainyard run` sends it.");
    }
    if (json) {
      context.terminal().printJson(result);
    }
  }

  private void deliverEarlier(Path spools, Path own) {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(spools, it -> !it.equals(own))) {
      for (Path spool : all) {
        ScriptRun run =
            ScriptRun.savedIn(spool, context::client, text -> say("An earlier run: " + text))
                .orElse(null);
        if (run != null && ScriptHost.deliver(spool, run, PATIENCE)) {
          run.id().ifPresent(id -> say("The rest of the earlier run " + id + " is sent."));
        }
      }
    } catch (IOException e) {
      say("An earlier run in " + spools + " cannot be sent: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Unlike System.out, these streams tell when their reader has gone. */
  private ScriptLaunch.Echo echo() {
    Console console = context.terminal().console();
    boolean wide = SystemRequirements.isWindows() && console.isTerminal();
    OutputStream err =
        wide ? new DecodedOutput(console.errorWriter()) : new FileOutputStream(FileDescriptor.err);
    OutputStream out =
        wide ? new DecodedOutput(console.writer()) : new FileOutputStream(FileDescriptor.out);
    return new ScriptLaunch.Echo(json ? err : out, err);
  }

  private void say(String sentence) {
    context.terminal().notice("trainyard: " + Words.safe(sentence));
  }
}
