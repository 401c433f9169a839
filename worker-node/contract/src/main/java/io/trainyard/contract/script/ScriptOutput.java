package io.trainyard.contract.script;

import java.util.List;

/**
 * Lines that a script has printed.
 *
 * @param first the number of the first of them in its run, from 1
 * @param at milliseconds since 1970
 */
public record ScriptOutput(long first, long at, List<String> lines) {
  public ScriptOutput {
    lines = List.copyOf(lines);
  }
}
