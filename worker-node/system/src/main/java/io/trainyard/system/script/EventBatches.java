package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.system.script.events.EventDecoder;
import io.trainyard.system.script.events.EventRun;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Cuts event files into the batches of a script. The same files always give the same batches. */
public final class EventBatches {
  private static final int MAX_NOTICES = 50;

  private EventBatches() {}

  /**
   * Passes on each batch as soon as it is full. The notices also become the run's output.
   *
   * @param progress receives the size of each event
   */
  public static void cut(
      EventRun run,
      Consumer<ScriptBatch> batches,
      Consumer<String> notices,
      LongConsumer progress) {
    Set<String> told = new LinkedHashSet<>();
    Consumer<String> tell =
        sentence -> {
          if (told.size() < MAX_NOTICES && told.add(sentence)) {
            notices.accept(sentence);
          }
        };
    // No script runs, so there is no token to hide.
    BatchCutter cutter = new BatchCutter(batches::accept, UUID.randomUUID().toString(), tell);
    run.read(new EventDecoder.Listener(cutter::add, cutter::set, cutter::add, tell), progress);
    told.forEach(sentence -> cutter.printError("trainyard: " + sentence));
    cutter.finish();
  }
}
