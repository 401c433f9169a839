package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.AnnotateRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Begins the run of a script.
 *
 * @param name null for one that follows from the script's file
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptRequest(ScriptSpec script, @Nullable String name, @Nullable List<String> tags) {
  public ScriptRequest {
    ScriptLimits.require(script != null, "script", "The request needs a script.");
    var checked = new AnnotateRequest(name == null ? "" : name, tags, null, null, null);
    tags = checked.tags();
    name = name == null || name.isEmpty() ? null : checked.name();
  }

  public ScriptRequest masked() {
    return new ScriptRequest(script.masked(), name, tags);
  }
}
