package io.trainyard.system.script;

import io.trainyard.system.script.ScriptLaunch.Echo;
import io.trainyard.system.script.ScriptLaunch.Outlet;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a script once, and captures its output and its load. */
record ScriptProcess(
    ScriptLaunch launch, Confinement confinement, String relay, ScriptInput input) {
  static final String RUN_URL = "TRAINYARD_RUN_URL";
  private static final int SECONDS_BETWEEN_LOADS = 5;

  /** Returns the exit code, once all of its processes have ended. */
  int run(CompletableFuture<?> stopped, Supplier<Duration> grace, Consumer<String> output)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(launch.command()).directory(launch.folder().toFile());
    confinement.inherit(builder.environment());
    MlflowDestination.choose(builder.environment(), launch.folder(), relay);
    prepare(builder.environment(), relay);
    builder.environment().putAll(launch.environment());
    Echo echo = connect(builder);
    Process process;
    List<OutputPump> pumps;
    try (ScriptGuard guard =
        new ScriptGuard(
            RUN_URL + "=" + relay,
            Spool.processList(input.spool().folder()),
            grace,
            input.notices())) {
      process = confinement.start(builder);
      guard.watch(process.toHandle());
      process.getOutputStream().close();
      Consumer<String> log = input.batches()::printError;
      pumps =
          List.of(
              echo.out().pump(process.getInputStream(), output),
              echo.err()
                  .pump(
                      process.getErrorStream(),
                      log.andThen(line -> input.exit().errorLine(input.batches().hidden(line)))));
      watch(guard, CompletableFuture.anyOf(process.onExit(), stopped));
    }
    echo.out().release();
    echo.err().release();
    for (OutputPump pump : pumps) {
      pump.await();
    }
    return process.waitFor();
  }

  private Echo connect(ProcessBuilder builder) {
    Echo echo = launch.echo();
    if (echo == null) {
      Outlet nowhere = new Outlet(OutputStream.nullOutputStream(), null);
      return new Echo(nowhere, nowhere);
    }
    builder.redirectInput(Redirect.INHERIT);
    builder.redirectOutput(echo.out().redirect()).redirectError(echo.err().redirect());
    if (echo.out().terminal() != null) {
      // less would wait for keys on the terminal of its error stream, where none arrive.
      List.of("PAGER", "GIT_PAGER", "MANPAGER").forEach(it -> builder.environment().put(it, "cat"));
    }
    return echo;
  }

  private void watch(ScriptGuard guard, CompletableFuture<?> over) throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    var _ = over.thenRun(ended::countDown);
    TreeLoad load = new TreeLoad();
    for (int second = 0; !ended.await(1, TimeUnit.SECONDS); second++) {
      List<ProcessHandle> processes = guard.refresh();
      if (second % SECONDS_BETWEEN_LOADS == 0) {
        input.batches().load(load.of(processes));
      }
    }
  }

  static void prepare(Map<String, String> variables, String relay) {
    variables.keySet().removeIf(name -> name.toUpperCase(Locale.ROOT).startsWith("TRAINYARD_"));
    variables.put(RUN_URL, relay);
    variables.putIfAbsent("PYTHONUNBUFFERED", "1");
    if (File.separatorChar == '\\') {
      variables.putIfAbsent("PYTHONIOENCODING", "utf-8");
    }
    // Only then, because no_proxy alone makes Python ignore the proxy of Windows and macOS.
    if (variables.keySet().stream().anyMatch(name -> name.matches("(?i)(http|all)_proxy"))) {
      String direct = variables.getOrDefault("no_proxy", variables.getOrDefault("NO_PROXY", ""));
      if (!direct.equals("*")) {
        variables.put("no_proxy", direct.isEmpty() ? "127.0.0.1" : direct + ",127.0.0.1");
      }
    }
  }
}
