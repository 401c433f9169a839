package io.trainyard.node.script.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.script.ScriptClues;
import io.trainyard.contract.script.ScriptStep;
import io.trainyard.contract.script.ScriptStep.IdleLayer;
import io.trainyard.contract.script.ScriptStep.Input;
import io.trainyard.contract.script.ScriptStep.Output;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.node.script.diagnosis.ScriptEvidence.Measurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A healthy script of 400 steps with five dense layers, until a test changes it. */
final class Script {
  List<Long> measured = List.of(1L, 10L, 100L, 200L, 300L, 400L);
  long firstStep;
  long steps = 400;
  boolean ended = true;
  LongToDoubleFunction loss = step -> 0.1 + 20.0 / (10 + step);
  @Nullable LongToDoubleFunction validation;
  LongToDoubleFunction rate = step -> 1e-3;
  boolean logsRate;
  @Nullable String lossName = "loss";
  String optimizer = "Adam";
  boolean stepped = true;
  int backward = 1;
  int fresh = 1;
  boolean lost;
  double update = 2e-3;
  double gradient = 0.01;
  double shrinkage = 1;
  double dead = 0.2;
  boolean firstIsCalled = true;
  String secondKind = "dense";
  @Nullable String evaluating;
  List<IdleLayer> idle = List.of();
  Input input = new Input("fc0", 0, 1);
  boolean oneBatch;
  String secondText = "";
  @Nullable Output output;
  LongFunction<@Nullable ScriptClues> clues = step -> null;

  Script stuck() {
    loss = step -> 2.3;
    return this;
  }

  Script unwatched() {
    measured = List.of();
    return this;
  }

  Script with(Consumer<Script> change) {
    change.accept(this);
    return this;
  }

  List<Finding> findings() {
    List<RunSeries.Curve> curves = new ArrayList<>(List.of(curve("loss", loss, 1)));
    Stream.ofNullable(validation).forEach(it -> curves.add(curve("val", it, 20)));
    Stream.of(rate).filter(any -> logsRate).forEach(it -> curves.add(curve("lr-Adam", it, 10)));
    List<LayerView> layers =
        IntStream.range(0, 5)
            .mapToObj(i ->
                new LayerView(
                    "fc" + i,
                    i == 1 ? secondKind : "dense",
                    i == 1 ? secondText : "",
                    null,
                    null,
                    false,
                    List.of(8),
                    72,
                    64))
            .toList();
    return ScriptDiagnosis.of(
        new ScriptEvidence(
            new RunSeries(1, curves, lossName, "val"),
            layers,
            measured.stream().map(this::measurement).toList(),
            ended));
  }

  private RunSeries.Curve curve(String name, LongToDoubleFunction value, int every) {
    List<Long> at = LongStream.rangeClosed(0, steps / every).mapToObj(i -> i * every).toList();
    List<Double> values = at.stream().map(value::applyAsDouble).toList();
    return new RunSeries.Curve(
        name,
        at.stream().map(it -> it + firstStep).toList(),
        values,
        values,
        at.size(),
        value.applyAsDouble(steps));
  }

  private Measurement measurement(long at) {
    List<LayerStatistics> layers =
        IntStream.range(0, 5)
            .mapToObj(i ->
                new LayerStatistics(
                    "fc" + i,
                    i == 0 ? gradient / shrinkage : gradient,
                    i == 0 && !idle.isEmpty() ? 0 : update,
                    0.0,
                    i > 0 || firstIsCalled ? 1.0 : null,
                    i == 2 ? dead : 0,
                    null))
            .toList();
    Input batch = new Input("fc0", input.mean() + (oneBatch ? 0 : at * 1e-6), input.deviation());
    return new Measurement(
        new NetworkSample(at, layers),
        rate.applyAsDouble(at),
        new ScriptStep(
            optimizer,
            stepped,
            1,
            backward,
            fresh,
            lost,
            evaluating,
            idle,
            batch,
            output,
            clues.apply(at)));
  }

  void gets(FindingCode... codes) {
    List<Finding> found = findings();
    assertThat(found)
        .extracting(Finding::code)
        .isEqualTo(Stream.of(codes).map(Enum::name).toList());
    for (Finding finding : found) {
      assertThat(finding.concernsLearning()).isTrue();
      assertThat(
              Sentences.forWindow(Locale.GERMAN)
                      .get("finding." + finding.code(), finding.values().toArray())
                  + finding.text())
          .doesNotContain("{", "null");
    }
  }
}
