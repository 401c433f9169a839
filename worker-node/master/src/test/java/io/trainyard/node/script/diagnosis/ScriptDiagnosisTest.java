package io.trainyard.node.script.diagnosis;

import static io.trainyard.contract.score.FindingCode.SCRIPT_DEAD_UNITS;
import static io.trainyard.contract.score.FindingCode.SCRIPT_EVAL_MODE;
import static io.trainyard.contract.score.FindingCode.SCRIPT_GRADIENTS_LOST;
import static io.trainyard.contract.score.FindingCode.SCRIPT_INPUTS_NOT_FINITE;
import static io.trainyard.contract.score.FindingCode.SCRIPT_INPUTS_UNSCALED;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LAYER_DETACHED;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LAYER_FROZEN;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LAYER_NOT_IN_OPTIMIZER;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LOSS_EXPLODES;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LOSS_NOT_FINITE;
import static io.trainyard.contract.score.FindingCode.SCRIPT_NOT_LEARNING;
import static io.trainyard.contract.score.FindingCode.SCRIPT_NO_BACKWARD;
import static io.trainyard.contract.score.FindingCode.SCRIPT_NO_STEP;
import static io.trainyard.contract.score.FindingCode.SCRIPT_NO_ZERO_GRAD;
import static io.trainyard.contract.score.FindingCode.SCRIPT_OUTPUT_MISFITS_LOSS;
import static io.trainyard.contract.score.FindingCode.SCRIPT_OVERFITTING;
import static io.trainyard.contract.score.FindingCode.SCRIPT_RATE_DECAYED;
import static io.trainyard.contract.score.FindingCode.SCRIPT_RATE_TOO_HIGH;
import static io.trainyard.contract.score.FindingCode.SCRIPT_RATE_TOO_LOW;
import static io.trainyard.contract.score.FindingCode.SCRIPT_VANISHING_GRADIENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptStep.IdleLayer;
import io.trainyard.contract.script.ScriptStep.Input;
import io.trainyard.contract.script.ScriptStep.Output;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ScriptDiagnosisTest {
  private static Script script(Consumer<Script> change) {
    return new Script().with(change);
  }

  @Test
  void aHealthyScriptGetsNoFinding() {
    new Script().gets();
    new Script().unwatched().gets();
  }

  @Test
  void gradientsMustBeClearedButMayAccumulateWithinAStep() {
    script(it -> it.fresh = 0).gets(SCRIPT_NO_ZERO_GRAD);
    script(it -> it.backward = 8).gets();
    script(it -> it.fresh = 0).with(it -> it.measured = List.of(5L)).gets();
    script(it -> it.lost = true).stuck().gets(SCRIPT_GRADIENTS_LOST);
  }

  @Test
  void aMissingBackwardPassExplainsEverythingElse() {
    script(it -> it.backward = 0).with(it -> it.gradient = 0).stuck().gets(SCRIPT_NO_BACKWARD);
    script(it -> it.backward = 0).gets();
  }

  @Test
  void aMissingStepIsToldFromUpdatesByHandAndLongAccumulation() {
    Script script =
        script(it -> {
          it.stepped = false;
          it.ended = false;
          it.backward = 32;
          it.fresh = 32;
        });
    script.gets();
    script.with(it -> it.update = 0).gets(SCRIPT_NO_STEP);
    script.with(it -> it.fresh = 1).gets();
  }

  @Test
  void anIdleLayerIsAMistakeIfItIsUntrainedOrTheNetworkIsStuck() {
    script(idle("frozen", true)).gets(SCRIPT_LAYER_FROZEN);
    script(idle("not_in_optimizer", true)).gets(SCRIPT_LAYER_NOT_IN_OPTIMIZER);
    script(idle("no_gradient", true)).gets(SCRIPT_LAYER_DETACHED);
    script(idle("frozen", false)).stuck().gets(SCRIPT_LAYER_FROZEN);
    script(idle("frozen", false)).gets();
    script(idle("not_in_optimizer", true)).with(it -> it.measured = List.of(1L, 2L)).gets();
    script(idle("no_gradient", true)).with(it -> it.firstIsCalled = false).gets();
    script(idle("of a newer client", true)).gets();
  }

  private static Consumer<Script> idle(String reason, boolean initial) {
    return it -> it.idle = List.of(new IdleLayer("fc0", reason, initial));
  }

  @Test
  void theOutputMustFitTheLoss() {
    script(it -> it.output = new Output("softmax", "cross_entropy", null, 0.7))
        .gets(SCRIPT_OUTPUT_MISFITS_LOSS);
    script(it -> it.output = new Output("sigmoid", "binary_cross_entropy", null, 0.7))
        .gets(SCRIPT_OUTPUT_MISFITS_LOSS);
    script(it -> it.output = new Output(null, "nll_loss", false, null))
        .gets(SCRIPT_OUTPUT_MISFITS_LOSS);
    script(it -> it.output = new Output("softmax", null, null, null)).gets();
    script(it -> it.output = new Output("log_softmax", "cross_entropy", null, 0.1)).gets();
    script(it -> it.output = new Output("log_softmax", "nll_loss", true, 0.1)).gets();
  }

  @Test
  void evaluationModeIsNamedBesideAnotherCause() {
    script(it -> it.evaluating = "fc1").gets(SCRIPT_EVAL_MODE);
    script(it -> it.evaluating = "fc1")
        .with(it -> it.fresh = 0)
        .gets(SCRIPT_NO_ZERO_GRAD, SCRIPT_EVAL_MODE);
  }

  @Test
  void largeInputsNeedANormalisation() {
    Script pixels = script(it -> it.input = new Input("fc0", 33, 78));
    pixels.gets(SCRIPT_INPUTS_UNSCALED);
    pixels.with(it -> it.secondKind = "batchnorm").gets();
    script(it -> it.input = new Input("fc0", 5, 6)).gets();
    script(it -> it.input = new Input("fc0", Double.NaN, Double.NaN))
        .gets(SCRIPT_INPUTS_NOT_FINITE);
  }

  @Test
  void largeStepsBlameTheRateOnlyIfTheyHarmAndTheRateIsUnusual() {
    Script large = script(it -> it.update = 0.1).with(it -> it.rate = step -> 0.1);
    large.gets();
    large.stuck().gets(SCRIPT_RATE_TOO_HIGH);
    assertThat(large.findings().get(0).text()).contains("rate of 0.1 ", "lr=0.001.");
    assertThat(large.findings().get(0).citedIteration()).isEqualTo(1);
    large.with(it -> it.dead = 1).gets(SCRIPT_RATE_TOO_HIGH, SCRIPT_DEAD_UNITS);
    script(it -> it.update = 0.1).stuck().gets(SCRIPT_NOT_LEARNING);
  }

  @Test
  void smallStepsBlameTheRateUnlessTheNetworkLearnsOrWarmsUp() {
    Script small = script(it -> it.update = 1e-6).with(it -> it.optimizer = "SGD");
    small.gets();
    small.stuck().gets(SCRIPT_RATE_TOO_LOW);
    small.with(it -> it.ended = false).with(it -> it.rate = step -> 1e-9 * step).gets();
  }

  @Test
  void aRateMayVanishOnlyTowardsTheEnd() {
    Script slow = script(it -> it.loss = step -> step < 10 ? 2 : 1);
    slow.with(it -> it.rate = step -> 1e-3 * (400 - step) / 400).gets();
    slow.with(it -> it.rate = step -> Math.pow(0.5, (double) step)).gets(SCRIPT_RATE_DECAYED);
    slow.unwatched().with(it -> it.logsRate = true).gets(SCRIPT_RATE_DECAYED);
  }

  @Test
  void deadUnitsAndVanishingGradientsNeedAHighLoss() {
    script(it -> it.dead = 0.95).gets();
    script(it -> it.dead = 0.95).stuck().gets(SCRIPT_DEAD_UNITS);
    script(it -> it.shrinkage = 1e4).gets();
    script(it -> it.shrinkage = 1e4).stuck().gets(SCRIPT_VANISHING_GRADIENTS);
    script(it -> it.shrinkage = 10).stuck().gets(SCRIPT_NOT_LEARNING);
  }

  @Test
  void aDivergingLossNeedsNoWatchButMoreThanOneBatch() {
    script(it -> it.loss = step -> step < 50 ? 1 : Double.NaN)
        .unwatched()
        .gets(SCRIPT_LOSS_NOT_FINITE);
    script(it -> it.loss = step -> Math.exp(step / 10.0)).unwatched().gets(SCRIPT_LOSS_EXPLODES);
    script(it -> it.loss = step -> step == 400 ? Double.NaN : 1.0 / (1 + step))
        .with(it -> it.ended = false)
        .gets();
    script(it -> it.loss = step -> step == 399 ? 1e6 : 1.0 / (1 + step)).gets();
  }

  @Test
  void overfittingIsALastingRiseOfSomeSize() {
    script(it -> it.validation = step -> 0.5 + Math.abs(step - 100) / 200.0)
        .unwatched()
        .gets(SCRIPT_OVERFITTING);
    script(it -> it.validation = step -> step == 0 ? 2 : 1.3).gets(SCRIPT_OVERFITTING);
    script(it -> it.validation = step -> step == 400 ? 3 : 0.5).gets();
    script(it -> it.validation = step -> 0.3 + Math.abs(step - 100) / 2000.0).gets();
    script(it -> it.validation = step -> step < 100 ? 900 : 100).gets();
  }

  @Test
  void aFlatLossCountsOnlyAfterAWhileAndAboveZero() {
    new Script().stuck().unwatched().gets(SCRIPT_NOT_LEARNING);
    script(it -> it.steps = 100).with(it -> it.ended = false).stuck().unwatched().gets();
    script(it -> it.steps = 3).stuck().unwatched().gets();
    script(it -> it.loss = step -> -1).gets();
    script(it -> it.output = new Output(null, "cross_entropy", null, 0.05)).stuck().gets();
    Script guesses = script(it -> it.output = new Output(null, "cross_entropy", null, 1.0));
    guesses.gets();
    guesses.with(it -> it.steps = 1000).gets(SCRIPT_NOT_LEARNING);
    guesses.with(it -> it.steps = 400).stuck().gets(SCRIPT_NOT_LEARNING);
    script(it -> it.steps = 9).stuck().unwatched().gets();
    script(it -> it.output = new Output(null, "cross_entropy", null, 1.0))
        .with(it -> it.lossName = null)
        .gets();
  }

  @Test
  void noFiguresMakeARuleFail() {
    double[] odd = {0, -1, 1, 1e-320, 1e308, Double.NaN, Double.POSITIVE_INFINITY};
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      double[] drawn = random.ints(10, 0, odd.length).mapToDouble(at -> odd[at]).toArray();
      Script script =
          script(it -> {
            it.steps = random.nextInt(400);
            it.optimizer = random.nextBoolean() ? "SGD" : "Adam";
            it.loss = step -> drawn[step < 20 ? 0 : 1];
            it.validation = step -> drawn[step < 20 ? 2 : 3];
            it.rate = step -> drawn[step < 20 ? 4 : 5];
            it.update = drawn[6];
            it.shrinkage = drawn[7];
            it.dead = drawn[8];
            it.input = new Input("fc0", 0, drawn[9]);
          });

      assertThat(script.findings())
          .allSatisfy(finding ->
              assertThat(finding.values())
                  .noneMatch(value -> value instanceof Double number && !Double.isFinite(number)));
    }
  }
}
