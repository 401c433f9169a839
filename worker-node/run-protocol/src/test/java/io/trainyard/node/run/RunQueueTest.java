package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunQueueTest {
  private final RunScenario journal = new RunScenario();
  private final Owner worker = journal.worker("worker-1");

  @Test
  void anothersFirstRunIsNextBesideAHundredWaitingOnes() {
    IntStream.range(0, 101).forEach(i -> submit("alice", "a" + i, 100));
    finish(start());
    submit("bob", "b", -100);

    assertThat(journal.registry().queuedIds()).startsWith("b", "a1");
    assertThat(journal.registry().countAhead(journal.run("b"))).isZero();
    assertThat(journal.registry().countAhead(journal.run("a2"))).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7})
  void everyonesFirstRunStartsBeforeAnyonesSecond(int slots) {
    for (int i = 0; i < 150; i++) {
      submit("student-" + i / 5, "run-" + i, i % 3);
    }
    Random random = new Random(slots);
    List<String> running = new ArrayList<>();
    List<String> people = new ArrayList<>();
    while (people.size() < 150) {
      if (running.size() == slots) {
        finish(running.remove(random.nextInt(slots)));
      }
      running.add(start());
      people.add(journal.run(running.getLast()).person());
    }

    assertThat(people.subList(0, 30)).doesNotHaveDuplicates();
  }

  @Test
  void aPriorityOrdersOnlyOnesOwnRunsButTheHostCanGoFirst() {
    submit("alice", "a-low", 0);
    submit("bob", "b-low", 0);
    submit("bob", "b-high", 50);
    submit(null, "host", 0);
    assertThat(journal.registry().queuedIds()).containsExactly("a-low", "b-high", "host", "b-low");

    journal.then(new JournalEvent.PriorityChanged("host", 1));

    assertThat(journal.registry().queuedIds()).containsExactly("host", "a-low", "b-high", "b-low");
  }

  @Test
  void aLongRunDoesNotGetItsOwnerTheOtherSlotToo() {
    List.of("a1", "a2").forEach(id -> submit("alice", id, 0));
    List.of("b1", "b2").forEach(id -> submit("bob", id, 0));
    start();
    finish(start());

    assertThat(journal.registry().queuedIds()).containsExactly("b2", "a2");
  }

  @Test
  void deletingARunGivesNoNewTurnAndADeclinedOfferCostsNone() {
    List.of("a1", "a2").forEach(id -> submit("alice", id, 0));
    submit("bob", "b1", 0);
    finish(start());
    journal.then(new JournalEvent.Removed("a1"));
    journal.opened("b1", 1).then(new JournalEvent.ClaimExpired("b1", 1));

    assertThat(journal.registry().queuedIds()).containsExactly("b1", "a2");
  }

  private void submit(@Nullable String person, String id, int priority) {
    journal.then(
        new JournalEvent.Submitted(
            id, RunScenario.spec().by(person), "hash", null, null, priority, null, null));
  }

  private String start() {
    String next = journal.registry().queuedIds().iterator().next();
    journal.opened(next, 1).claimed(next, worker);
    return next;
  }

  private void finish(String id) {
    journal.then(new JournalEvent.Succeeded(id, 1, worker, RunScenario.result()));
  }
}
