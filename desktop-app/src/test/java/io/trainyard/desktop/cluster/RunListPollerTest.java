package io.trainyard.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunListPollerTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private final List<RunView> cluster = new ArrayList<>();
  private final List<RunQuery> requests = new ArrayList<>();

  private final RunListPoller poller = new RunListPoller();

  @Test
  void theFirstPollGetsOnlyTheNewestRunsAndTheSecondAll() {
    submit(1_200);

    poll(0);
    assertThat(poller.newestFirst()).hasSize(500);
    assertThat(requests).hasSize(1);

    poll(1);
    assertThat(poller.newestFirst()).hasSize(1_200);
    assertThat(requests).hasSize(4);
  }

  @Test
  void laterPollsAskOnlyForChanges() {
    submit(1_200);
    poll(0);
    poll(1);
    requests.clear();

    submit(1);
    for (int second = 2; second < 40; second++) {
      poll(second);
    }

    assertThat(poller.newestFirst()).hasSize(1_201);
    assertThat(requests)
        .hasSize(38)
        .allMatch(query -> query.sort() == RunQuery.Sort.CHANGED && query.limit() == 50);
  }

  @Test
  void runsThatWereRemovedElsewhereDisappearWithTheNextPoll() {
    submit(10);
    poll(0);

    cluster.remove(0);
    poll(1);
    poll(2);

    assertThat(poller.newestFirst()).hasSize(9);
  }

  private void submit(int count) {
    for (int i = 0; i < count; i++) {
      cluster.add(0, SampleRuns.run("run-" + cluster.size(), RunState.SUCCEEDED));
    }
  }

  private void poll(int second) {
    poller.poll(
        query -> {
          requests.add(query);
          List<RunView> page = cluster.stream().skip(query.offset()).limit(query.limit()).toList();
          return new RunList(page, cluster.size());
        },
        NOON.plusSeconds(second));
  }
}
