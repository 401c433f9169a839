package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes what belongs to one run to the master. Blocking. A TrainyardException whose status is 401,
 * 403, 429 or at least 500 makes the caller try again; any other is a refusal.
 */
public interface ScriptSink {
  /** Returns the run's id once the master has given it one. Never blocks. */
  default Optional<String> id() {
    return Optional.empty();
  }

  ScriptReceipt report(ScriptReport report);

  void storeFile(String name, Path content);

  /**
   * Returns the files to send once the script has ended, by their names and in that order.
   *
   * @param leftOut receives a sentence for each reason for which others are not sent
   */
  default Map<String, Path> collectResults(Consumer<String> leftOut) throws IOException {
    return Map.of();
  }

  /** The run does not take this file. One that the spool holds is deleted after this call. */
  default void refused(String name, Path content) throws IOException {}

  /** Passes on the name and the tags that the script has chosen for its run. */
  default void annotate(@Nullable String name, List<String> tags) {}

  /** Tells the user what was left out or is delayed. Each sentence comes once. */
  default void notice(String sentence) {}

  void end(ScriptEnd end);
}
