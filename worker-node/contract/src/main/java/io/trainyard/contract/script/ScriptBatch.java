package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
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
    @JsonSerialize(using = PackedPoints.Writer.class)
        @JsonDeserialize(using = PackedPoints.Reader.class)
        List<ScriptPoint> points,
    @Nullable ScriptOutput output,
    @Nullable Map<String, String> config,
    @Nullable NetworkSample network,
    @Nullable ScriptProbe probe,
    @Nullable WorkerLoad load,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ScriptMedia> media) {
  public ScriptBatch {
    ScriptLimits.require(sequence >= 1, "sequence", "Batches are numbered from 1.");
    points = points == null ? List.of() : PackedPoints.copyOf(points);
    config = config == null ? null : Map.copyOf(config);
    media = media == null ? List.of() : List.copyOf(media);
  }

  public ScriptBatch withPoints(List<ScriptPoint> others) {
    return new ScriptBatch(sequence, others, output, config, network, probe, load, media);
  }

  public ScriptBatch withSequence(long other) {
    return new ScriptBatch(other, points, output, config, network, probe, load, media);
  }
}
