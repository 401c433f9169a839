package io.trainyard.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.ClusterEvent.Code;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoiningEventTest {
  @TempDir Path folder;

  @Test
  void aPersonJoinsOnceForEachInvitationAlsoAcrossARestart() {
    ActionLog before = open();
    before.add(Code.PERSON_INVITED, "host", "Alice", Instant.EPOCH);
    before.add(Code.PERSON_INVITED, "host", "bob", Instant.EPOCH);
    ask(before, "alice", "alice", "carol");
    before.save();

    ActionLog after = open();
    ask(after, "alice", "bob", "bob");
    after.add(Code.PERSON_INVITED, "host", "alice", Instant.EPOCH);
    ask(after, "alice");

    assertThat(after.since(Instant.EPOCH))
        .extracting(ClusterEvent::sentence)
        .filteredOn(sentence -> sentence.contains("joined"))
        .containsExactly(
            "alice joined at 00:00.", "bob joined at 00:00.", "alice joined at 00:00.");
  }

  private ActionLog open() {
    return new ActionLog(ZoneOffset.UTC, folder.resolve("actions.jsonl"));
  }

  private static void ask(ActionLog log, String... people) {
    for (String person : people) {
      log.add(Code.PERSON_JOINED, person, person, Instant.EPOCH);
    }
  }
}
