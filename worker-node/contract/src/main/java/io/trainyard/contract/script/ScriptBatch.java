package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.telemetry.Metric.WorkerLoad;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a script has reported since its previous batch. The one sender of a run numbers its batches
 * from 1 and never changes them, so that a batch that is sent twice counts once.
 *
 * @param config settings that are new or have changed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptBatch(
    long sequence,
    List<ScriptPoint> points,
    @Nullable ScriptOutput output,
    @Nullable Map<String, String> config,
    @Nullable NetworkSample network,
    @Nullable ScriptProbe probe,
    @Nullable WorkerLoad load,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ScriptMedia> media) {
  public ScriptBatch {
    ScriptLimits.require(sequence >= 1, "sequence", "Batches are numbered from 1.");
    points = points == null ? List.of() : List.copyOf(points);
    config = config == null ? null : Map.copyOf(config);
    media = media == null ? List.of() : List.copyOf(media);
  }
}
