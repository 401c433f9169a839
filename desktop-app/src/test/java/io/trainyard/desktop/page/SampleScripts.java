package io.trainyard.desktop.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs and batches of scripts for tests. */
public final class SampleScripts {
  private SampleScripts() {}

  /** A script that was started outside the queue, with the metrics "loss" and "val/acc". */
  public static RunView run(String id, RunState state) {
    return run(id, state, json -> {});
  }

  public static RunView run(String id, RunState state, Consumer<ObjectNode> change) {
    ScriptView script =
        new ScriptView(
            new ScriptSpec(List.of("python", "train.py"), "laptop", null, null, null),
            Map.of("lr", "0.1"),
            new ScriptSummary(
                1_200, new TreeMap<>(Map.of("loss", 0.25, "val/acc", 0.875)), "loss", List.of()),
            List.of(),
            null,
            null,
            null);
    return SampleRuns.run(
        id,
        state,
        json -> {
          json.remove(
              List.of(
                  "result",
                  "error",
                  "progress",
                  "checkpoint",
                  "codedReason",
                  "trial",
                  "choice",
                  "datasetId"));
          json.set("script", tree(script));
          change.accept(json);
        });
  }

  /** It ran for a minute, and a day later for half a minute. */
  public static RunView resumed(String id) {
    Instant first = Instant.EPOCH;
    Instant second = first.plus(Duration.ofDays(1));
    var resumption =
        new Resumption(1, 0, 1, new Resumption.Steps(0, 0), 60_000, List.of(), List.of(), null);
    return run(
        id,
        RunState.SUCCEEDED,
        json -> {
          json.put("attempt", 2)
              .putPOJO("startedAt", first)
              .putPOJO("endedAt", second.plusSeconds(30));
          json.putPOJO("attempts", List.of(attempt(1, first, 60), attempt(2, second, 30)));
          json.withObject("/script").putPOJO("resumed", resumption);
        });
  }

  private static AttemptView attempt(int number, Instant start, int seconds) {
    return new AttemptView(
        number,
        "laptop",
        "SUCCEEDED",
        null,
        start,
        start,
        start.plusSeconds(seconds),
        null,
        null,
        null,
        null,
        null);
  }

  public static RunView silent(String id) {
    return run(
        id,
        RunState.RUNNING,
        json -> json.putPOJO("codedReason", CodedReason.of(ReasonCode.SCRIPT_NO_CONTACT, 24)));
  }

  /** A batch with one point, in which "loss" counts as the loss. */
  public static Metric.Iteration batch(long sequence, long step, Map<String, Double> values) {
    ScriptPoint point = new ScriptPoint(step, 1_000 * sequence, values);
    return batch(sequence, null, new ScriptData(List.of(point), null, "loss", "val/loss"));
  }

  /** Without data, it is what the history has of a batch. */
  public static Metric.Iteration batch(
      long sequence, @Nullable NetworkSample sample, @Nullable ScriptData data) {
    return batch(1, sequence, sample, data);
  }

  public static Metric.Iteration batch(
      int attempt, long sequence, @Nullable NetworkSample sample, @Nullable ScriptData data) {
    return new Metric.Iteration(
        "s",
        attempt,
        sequence,
        "laptop",
        1,
        1,
        0,
        0,
        0,
        0,
        Instant.ofEpochSecond(sequence),
        null,
        null,
        null,
        null,
        null,
        sample,
        null,
        data);
  }

  /** The curve "loss", with one value for each step from 0. */
  public static RunSeries series(long sequence, Double... losses) {
    List<Long> steps = LongStream.range(0, losses.length).boxed().toList();
    RunSeries.Curve loss =
        new RunSeries.Curve(
            "loss",
            steps,
            List.of(losses),
            List.of(losses),
            losses.length,
            losses[losses.length - 1]);
    return new RunSeries(sequence, List.of(loss), "loss", null);
  }

  private static JsonNode tree(ScriptView script) {
    try {
      return Json.tree(Json.bytes(script));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
