package io.trainyard.node.script.diagnosis;

import static io.trainyard.contract.score.FindingCode.SCRIPT_DATA_SORTED;
import static io.trainyard.contract.score.FindingCode.SCRIPT_DECAY_TOO_STRONG;
import static io.trainyard.contract.score.FindingCode.SCRIPT_DROPOUT_TOO_STRONG;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LAYERS_UNLISTED;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LOSS_BROADCASTS;
import static io.trainyard.contract.score.FindingCode.SCRIPT_LOSS_EXPLODES;
import static io.trainyard.contract.score.FindingCode.SCRIPT_NOT_LEARNING;
import static io.trainyard.contract.score.FindingCode.SCRIPT_OVERFITTING;
import static io.trainyard.contract.score.FindingCode.SCRIPT_RELU_ON_LOGITS;
import static io.trainyard.contract.score.FindingCode.SCRIPT_SCHEDULER_TOO_FAST;
import static io.trainyard.contract.score.FindingCode.SCRIPT_TARGETS_ARE_INPUTS;
import static io.trainyard.contract.score.FindingCode.SCRIPT_TARGETS_UNREACHABLE;
import static io.trainyard.contract.score.FindingCode.SCRIPT_UNITS_EQUAL;
import static io.trainyard.contract.score.FindingCode.SCRIPT_VALIDATION_MODE;
import static io.trainyard.contract.score.FindingCode.SCRIPT_VALIDATION_SCALE;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptClues;
import io.trainyard.contract.script.ScriptClues.Decay;
import io.trainyard.contract.script.ScriptClues.Labels;
import io.trainyard.contract.script.ScriptClues.Loss;
import io.trainyard.contract.script.ScriptClues.Schedule;
import io.trainyard.contract.script.ScriptClues.Unlisted;
import io.trainyard.contract.script.ScriptClues.Validation;
import io.trainyard.contract.script.ScriptStep.Input;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class QuietMistakesTest {
  private static final String LINE = "train.py:12";
  private static final List<Integer> PICTURE = List.of(1, 28, 28);

  /** The clues of a healthy classifier at one step, until a test changes them. */
  private static final class Clues {
    int step;
    Loss loss = loss("classes", null);
    @Nullable Validation validation;
    @Nullable Schedule schedule;
    @Nullable Decay decay;
    @Nullable Unlisted unlisted;
    @Nullable String equalUnits;
    boolean continued;
    boolean environment;
    boolean severalOptimizers;
  }

  private static Script script(Consumer<Clues> change) {
    Script script = new Script();
    script.clues =
        step -> {
          Clues it = new Clues();
          it.step = (int) step;
          change.accept(it);
          return new ScriptClues(
              it.loss,
              it.validation,
              it.schedule,
              it.decay,
              it.unlisted,
              it.equalUnits,
              it.continued,
              it.environment,
              it.severalOptimizers);
        };
    return script;
  }

  private static Loss loss(@Nullable String kind, @Nullable Labels labels) {
    return new Loss(kind, 0, false, false, null, 0, null, labels, LINE);
  }

  private static String text(Script script) {
    return script.findings().getFirst().text();
  }

  private static Script labels(IntFunction<Labels> ofStep) {
    return script(it -> it.loss = loss("classes", ofStep.apply(it.step)));
  }

  @Test
  void sortedBatchesAreToldFromARareClassAndFromOneBatchWithAllItems() {
    Script sorted = labels(step -> new Labels(64, 10, 1, step / 50));
    sorted.stuck().gets(SCRIPT_DATA_SORTED);
    assertThat(text(sorted)).contains("6 of 6 measured batches", "(train.py:12)");
    labels(step -> new Labels(64, 10, 57, step % 10)).gets();
    labels(step -> new Labels(64, 2, 1, 0)).gets();
    labels(step -> new Labels(150, 3, 3, 0)).gets();
    labels(step -> new Labels(1, 10, 1, step % 10)).gets();
  }

  private static Script validates(List<Integer> shape, double mean, double deviation) {
    Input input = new Input("fc0", mean, deviation);
    return script(
        it -> it.validation = new Validation(false, 99, false, null, 64, shape, input, LINE));
  }

  @Test
  void anotherScaleOfTheValidationIsNoOverfitting() {
    Consumer<Script> gap = it -> it.validation = step -> 2;
    Script raw = validates(PICTURE, 0.13, 0.31).with(gap);
    raw.gets(SCRIPT_VALIDATION_SCALE);
    assertThat(text(raw)).contains("(train.py:12)", "mean of 0.13", "deviation of 0.31");
    validates(PICTURE, 0.3, 0.8).with(gap).gets(SCRIPT_OVERFITTING);
    validates(List.of(8), 40, 90).gets(SCRIPT_VALIDATION_SCALE);
    validates(List.of(24, 1), 1.5, 0.2).gets();
  }

  private static Validation dropping(boolean named, long pause, boolean training) {
    return new Validation(named, pause, training, "drop", 64, PICTURE, null, null);
  }

  @Test
  void aValidationInTrainingModeIsToldFromTeachersAndGenerators() {
    Script forgetful = script(it -> it.validation = dropping(false, 99, true));
    forgetful.gets(SCRIPT_VALIDATION_MODE);
    assertThat(text(forgetful)).startsWith("The validation runs in training mode");
    assertThat(text(script(it -> it.validation = dropping(true, 0, false)))).contains("F.dropout");
    script(it -> it.validation = dropping(true, 0, true)).gets(SCRIPT_VALIDATION_MODE);
    script(it -> it.validation = dropping(false, 0, true)).gets();
    script(
            it -> {
              it.validation = dropping(true, 99, true);
              it.loss = loss("binary", null);
              it.severalOptimizers = true;
            })
        .gets();
  }

  @Test
  void theEndOfTheGraphShowsALossThatMisfits() {
    Loss square = new Loss("regression", 64, false, false, null, 0, 1.0, null, LINE);
    script(it -> it.loss = square).stuck().gets(SCRIPT_LOSS_BROADCASTS);
    assertThat(text(script(it -> it.loss = square))).contains("(train.py:12)", "all 64 targets");
    script(it -> it.loss = it.step == 400 ? square : it.loss).gets();
    script(it -> it.loss = new Loss("classes", 0, true, false, null, 0, null, null, LINE))
        .gets(SCRIPT_RELU_ON_LOGITS);
    script(it -> it.loss = new Loss("classes", 0, false, true, null, 0, null, null, LINE))
        .gets(SCRIPT_TARGETS_ARE_INPUTS);
    script(it -> it.loss = beyondSigmoid(0.8)).gets(SCRIPT_TARGETS_UNREACHABLE);
    script(it -> it.loss = beyondSigmoid(0.02)).gets();
  }

  private static Loss beyondSigmoid(double share) {
    return new Loss("regression", 0, false, false, "sigmoid", share, null, null, LINE);
  }

  @Test
  void layersInAListAreNamedOnceAllOptimizersHaveStepped() {
    Script listed = script(it -> it.unlisted = new Unlisted("Net.blocks", LINE));
    listed.gets(SCRIPT_LAYERS_UNLISTED);
    assertThat(text(listed)).contains("Net.blocks (train.py:12)");
    listed.with(it -> it.measured = List.of(1L, 2L)).gets();
  }

  @Test
  void aSchedulerMustNotRunOutBeforeHalfOfTheBatches() {
    Script hasty = script(it -> it.schedule = new Schedule("CosineAnnealingLR", it.step, 6, LINE));
    hasty.gets(SCRIPT_SCHEDULER_TOO_FAST);
    assertThat(text(hasty)).contains("about 6 steps", "had taken 400");
    hasty.with(it -> it.oneBatch = true).gets();
    script(it -> it.schedule = new Schedule("CosineAnnealingLR", it.step, 400, LINE)).gets();
    script(it -> it.schedule = new Schedule("CosineAnnealingLR", it.step / 10, 6, LINE)).gets();
  }

  @Test
  void aDecayMustBeStrongAndHaveShrunkTheWeights() {
    Script strong = script(it -> it.decay = new Decay(0.1, true, 2, 0.3));
    strong.gets();
    strong.stuck().gets(SCRIPT_DECAY_TOO_STRONG);
    assertThat(text(strong)).contains("decay of 0.1 ", "30 %");
    for (Decay usual :
        List.of(
            new Decay(5e-4, true, 2, 0.3),
            new Decay(0.1, false, 2, 0.3),
            new Decay(0.1, true, 2, 1),
            new Decay(0.1, true, 0.01, 0.3))) {
      script(it -> it.decay = usual).stuck().gets(SCRIPT_NOT_LEARNING);
    }
  }

  @Test
  void equalUnitsAndStrongDropoutNeedAHighLoss() {
    script(it -> it.equalUnits = "fc1").gets();
    script(it -> it.equalUnits = "fc1").stuck().gets(SCRIPT_UNITS_EQUAL);
    Script drops = new Script().with(it -> it.secondText = "Dropout(p=0.9, inplace=False)");
    drops.gets();
    drops.stuck().gets(SCRIPT_DROPOUT_TOO_STRONG);
    drops.with(it -> it.secondText = "Dropout(p=0.5, inplace=False)").gets(SCRIPT_NOT_LEARNING);
  }

  @Test
  void theLossOfAnAgentNeedNotFall() {
    Consumer<Script> grows = it -> it.loss = step -> 1.0 + step;
    script(it -> it.loss = loss("regression", null)).with(grows).gets(SCRIPT_LOSS_EXPLODES);
    script(it -> it.environment = true).with(grows).gets();
    script(it -> it.loss = loss("values", null)).with(grows).gets();
  }

  @Test
  void theLossOfAContinuedRunNeedNotFall() {
    script(it -> it.continued = true).stuck().gets();
    script(it -> it.loss = new Loss("regression", 0, false, false, null, 0, 0.01, null, LINE))
        .stuck()
        .gets();
    new Script().stuck().unwatched().with(it -> it.firstStep = 600).gets();
  }
}
