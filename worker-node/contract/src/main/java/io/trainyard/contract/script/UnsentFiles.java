package io.trainyard.contract.script;

import io.trainyard.contract.codec.Words;
import java.util.List;

/**
 * What a queued script has written and its run does not have. It has stayed on the script's
 * computer.
 *
 * @param names the first of them, weights before others
 */
public record UnsentFiles(
    String computer, String folder, long count, long bytes, List<String> names) {
  public static final int MAX_NAMES = 10;
  private static final int MAX_LENGTH = 1_000;

  public UnsentFiles {
    ScriptLimits.require(
        computer != null && folder != null && names != null && count > 0 && bytes >= 0,
        "unsent",
        "Unsent files need a computer, a folder, a count, a size and names.");
    computer = shown(computer);
    folder = shown(folder);
    names = names.stream().limit(MAX_NAMES).map(UnsentFiles::shown).toList();
  }

  private static String shown(String text) {
    return Words.safe(ScriptLimits.shortened(text, MAX_LENGTH));
  }
}
