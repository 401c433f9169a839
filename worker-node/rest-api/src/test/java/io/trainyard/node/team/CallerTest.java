package io.trainyard.node.team;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.node.run.RunScenario;
import io.trainyard.system.script.TrainingIds;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallerTest {
  private static Rights rightsOf(Role role, boolean lends) {
    return new Caller(new Person("alice", role, null, null, List.of()), lends, null).rights();
  }

  @ParameterizedTest
  @CsvSource({
    "VIEWER, false, RUNS, bob, ''",
    "VIEWER, false, SEND_TASK, alice, NEEDS_MEMBER",
    "VIEWER, false, RUN_REMOVE, alice, NEEDS_MEMBER",
    "MEMBER, false, RUN_REMOVE, alice, ''",
    "MEMBER, false, RUN_REMOVE, bob, NOT_OWNER",
    "MEMBER, false, RUN_CLONE, bob, ''",
    "MEMBER, false, IMPORT, alice, NEEDS_ADMIN",
    "ADMIN, false, RUN_REMOVE, bob, ''",
    "ADMIN, false, KAFKA_CLIENT, alice, NEEDS_LENDING",
    "VIEWER, true, KAFKA_CLIENT, alice, ''"
  })
  void rightsFollowTheRoleTheOwnerAndTheLending(
      Role role, boolean lends, Route route, String owner, String denial) {
    assertThat(rightsOf(role, lends).denial(route, "run", owner).map(CodedReason::code).orElse(""))
        .isEqualTo(denial);
  }

  @Test
  void aComputerReportsOnlyForTheScriptsThatItHasClaimed() {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("desk-worker-1");
    scenario.script("script", "bob", 0).opened("script", 1).claimed("script", owner);
    scenario.script("waiting", "bob", 0).running("network", owner);
    Person alice = new Person("alice", Role.VIEWER, null, null, List.of());

    assertThat(scenario.registry().runs().values())
        .filteredOn(run -> new Caller(alice, true, "desk").runs(run, null))
        .containsExactly(scenario.run("script"));
    assertThat(new Caller(alice, true, "laptop").runs(scenario.run("script"), null)).isFalse();
    assertThat(new Caller(alice, false, null).runs(scenario.run("script"), null)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "desk, script, script, true",
    "laptop, script, script, false",
    "desk, script, other, false",
    "desk, waiting, waiting, false"
  })
  void aComputerReportsForTheFurtherRunsOfItsScript(
      String computer, String tagged, String first, boolean may) {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("desk-worker-1");
    scenario.script("script", "bob", 0).opened("script", 1).claimed("script", owner);
    ScriptSpec command = new ScriptSpec(List.of("python"), null, null, null, null);
    var further = new ScriptRunSpec(command, null, List.of("group=" + tagged), "bob");
    String id = TrainingIds.of(first, 2);
    scenario.script("waiting", "bob", 0).then(Submitted.of(id, further, "hash"));
    var caller =
        new Caller(new Person("alice", Role.VIEWER, null, null, List.of()), true, computer);

    assertThat(caller.runsGroupOf(scenario.run(id), scenario.registry()::find)).isEqualTo(may);
  }

  @Test
  void theComputerOfAnEarlierAttemptCannotReportForALaterOne() {
    RunScenario scenario = new RunScenario();
    Owner desk = scenario.worker("desk-worker-1");
    Owner laptop = scenario.worker("laptop-worker-1");
    var resumption =
        new Resumption(1, 0, 0, new Resumption.Steps(-1, -1), 0, List.of(), List.of(), null);
    scenario
        .script("script", "bob", 0)
        .opened("script", 1)
        .claimed("script", desk)
        .then(RunScenario.end("script", RunState.FAILED, 1))
        .then(
            new ScriptEvent.ScriptResumed(
                "script", RunScenario.scriptSpec("bob", 0), List.of(), resumption, List.of()))
        .opened("script", 2)
        .then(new JournalEvent.Claimed("script", 2, laptop));
    Person alice = new Person("alice", Role.VIEWER, null, null, List.of());

    assertThat(List.of("desk", "laptop"))
        .filteredOn(computer -> new Caller(alice, true, computer).runs(scenario.run("script"), "2"))
        .containsExactly("laptop");
    assertThat(new Caller(alice, true, "desk").runs(scenario.run("script"), null)).isTrue();
  }

  @Test
  void theHostMayDoEverything() {
    assertThat(Caller.HOST.rights()).isEqualTo(Rights.unlimited(Caller.HOST.person()));
  }

  @Test
  void theExampleThatClientsAreTestedWithIsAPartOfTheRightsOfAMember() throws IOException {
    Rights example = Json.read(Golden.answer(Route.MY_RIGHTS).orElseThrow(), Rights.class);
    Rights member = rightsOf(Role.MEMBER, false);

    assertThat(member.denied()).containsAllEntriesOf(example.denied());
    assertThat(member.ownOnly()).containsAll(example.ownOnly());
  }
}
