package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a metric that only the run of a script has.
 *
 * @param loss the name that counts as the training loss from this batch on, so that a live chart
 *     need not ask
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptData(
    List<ScriptPoint> points,
    @Nullable ScriptProbe probe,
    @Nullable String loss,
    @Nullable String validationLoss) {
  public ScriptData {
    points = List.copyOf(points);
  }
}
