package io.trainyard.node.helper.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.text.ComputerWorkText;
import org.junit.jupiter.api.Test;

class JobTallyTest {
  @Test
  void aHelperGetsTheOwnersTimeForEachKindLessTheWaiting() {
    WorkLedger ledger = new WorkLedger("desk/1", worker -> worker.split("/", -1)[0], line -> {});
    JobTally tally = new JobTally(ledger);
    tally.addOwnerTime("long", 9e9);
    tally.count("long", "desk/1");
    tally.addOwnerTime("short", 1e9);
    tally.count("short", "desk/1");
    tally.count("long", "laptop/1");
    tally.count("long", "laptop/2");

    tally.writeToLedger(12_000_000_000L);

    assertThat(ledger.computers())
        .map(work -> work.computer() + " " + ComputerWorkText.PLAIN.of(work))
        .containsExactly(
            "desk did 36 % of the work", "laptop did 64 % of the work, and saved about 16 s");
  }
}
