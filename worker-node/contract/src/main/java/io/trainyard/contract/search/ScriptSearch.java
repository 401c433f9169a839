package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.script.ScriptRequest;
import org.jspecify.annotations.Nullable;

/**
 * The script of a search, with a placeholder such as {@code {lr}} for each varied value.
 *
 * @param from the id of an own queued run, whose folder, data, GPUs and secrets the trials get;
 *     null if the script has its own job
 * @param seed determines which trials the search makes; null for 0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptSearch(
    ScriptRequest script, @Nullable String from, SearchGoal goal, @Nullable Long seed) {
  public ScriptSearch {
    if (script == null || goal == null) {
      throw SearchRequest.invalid("script", "A search over a script needs a script and a goal.");
    }
  }
}
