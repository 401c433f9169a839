package io.trainyard.node.worker.script;

import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.system.script.ScriptHost;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs and shows the steps that prepare a script.
 *
 * @param stopped completes when the script must stop
 */
record Steps(ScriptHost host, CompletableFuture<ScriptEnd> stopped) {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  void say(String sentence) {
    host.print("trainyard: " + sentence);
  }

  void checkStop() {
    if (stopped.isDone()) {
      throw new CancellationException();
    }
  }

  /** Says why at the first pause. */
  ScriptCache.Pause waiting(String why) {
    AtomicBoolean said = new AtomicBoolean();
    return () -> {
      if (!said.getAndSet(true)) {
        say(why);
      }
      pause(PAUSE);
    };
  }

  void pause(Duration time) {
    stopped
        .thenRun(() -> {})
        .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    checkStop();
  }
}
