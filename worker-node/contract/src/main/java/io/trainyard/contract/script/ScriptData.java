package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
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
    @JsonSerialize(using = PackedPoints.Writer.class)
        @JsonDeserialize(using = PackedPoints.Reader.class)
        List<ScriptPoint> points,
    @Nullable ScriptProbe probe,
    @Nullable String loss,
    @Nullable String validationLoss) {
  public ScriptData {
    points = PackedPoints.copyOf(points);
  }
}
