package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of a metric that only the run of a script has. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptData(List<ScriptPoint> points, @Nullable ScriptProbe probe) {
  public ScriptData {
    points = List.copyOf(points);
  }
}
