package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.ModelUnlabelled;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ModelRulesTest {
  private final RunScenario scenario = new RunScenario();

  @BeforeEach
  void twoModels() {
    Owner one = scenario.worker("worker-1");
    for (String run : new String[] {"a", "b"}) {
      scenario.running(run, one).then(new Succeeded(run, 1, one, RunScenario.result()));
    }
  }

  @Test
  void labelBelongsToOneModelAndCanMove() {
    scenario.then(new ModelLabelled("a", "production")).then(new ModelLabelled("a", "best"));
    assertThat(scenario.registry().labelsOf("a")).containsExactly("best", "production");

    scenario.then(new ModelLabelled("b", "production"));

    assertThat(scenario.decision().counted()).isTrue();
    assertThat(scenario.registry().labelsOf("a")).containsExactly("best");
    assertThat(scenario.registry().labelsOf("b")).containsExactly("production");
  }

  @Test
  void labelIsOnlyRemovedFromTheModelThatHasIt() {
    scenario.then(new ModelLabelled("a", "production"));

    scenario.then(new ModelUnlabelled("b", "production"));
    assertThat(scenario.decision().counted()).isFalse();
    scenario.then(new ModelUnlabelled("a", "production"));

    assertThat(scenario.decision().counted()).isTrue();
    assertThat(scenario.registry().labels()).isEmpty();
  }

  @Test
  void runWithoutAModelCannotBeLabelled() {
    scenario.submitted("waits").then(new ModelLabelled("waits", "production"));
    assertThat(scenario.decision())
        .isEqualTo(new EventDecision.Rejected(RunState.QUEUED, "it has no model to be labelled"));

    scenario.then(new ModelRemoved("a", "m")).then(new ModelLabelled("a", "production"));

    assertThat(scenario.decision()).isInstanceOf(EventDecision.Rejected.class);
    assertThat(scenario.registry().labels()).isEmpty();
  }

  @Test
  void labelledModelAndItsRunCannotBeRemoved() {
    scenario.then(new ModelLabelled("a", "production"));

    scenario.then(new ModelRemoved("a", "m"));
    assertThat(scenario.decision())
        .isEqualTo(
            new EventDecision.Rejected(RunState.SUCCEEDED, "its model is labelled production"));
    scenario.then(new Removed("a"));
    assertThat(scenario.decision()).isInstanceOf(EventDecision.Rejected.class);
    assertThat(scenario.run("a").hasModel()).isTrue();

    scenario.then(new ModelUnlabelled("a", "production")).then(new ModelRemoved("a", "m"));
    assertThat(scenario.run("a").hasModel()).isFalse();
  }
}
