package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinNotifierTest {
  @TempDir Path folder;

  @Test
  void tellsOnceWhoHasJoinedSinceTheWindowOpened() {
    FakeWindow window = new FakeWindow();
    Instant later = Instant.now().plusSeconds(3_600);
    try (TestMaster master = new TestMaster()) {
      master.on(
          Route.CLUSTER_EVENTS.path(),
          new EventList(
              List.of(
                  event("PERSON_JOINED", "bob", later.plusSeconds(2)),
                  event("PERSON_JOINED", "alice", later.plusSeconds(1)),
                  event("PERSON_INVITED", "carol", later),
                  event("PERSON_JOINED", "dave", Instant.EPOCH))));
      FakeConnection cluster = new FakeConnection(master.client());
      JoinNotifier notifier = new JoinNotifier(window.context(cluster, folder));

      for (int second = 0; second < 8; second++) {
        cluster.setSnapshot(
            new ClusterSnapshot(
                null,
                null,
                List.of(),
                List.of(),
                DatasetNames.NONE,
                later.plusSeconds(second),
                ClusterSnapshot.HOST));
        window.tasks().doAll();
      }
      notifier.close();

      assertThat(master.requests()).hasSize(2);
    }
    assertThat(window.notifications())
        .extracting(UserNotifications.Notification::title)
        .containsExactly("bob has joined your cluster", "alice has joined your cluster");
  }

  private static ClusterEvent event(String code, String person, Instant at) {
    return new ClusterEvent(code, person, at, at, "", person);
  }
}
