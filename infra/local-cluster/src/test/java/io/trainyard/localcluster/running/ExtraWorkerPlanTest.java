package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.process.ComputerMemory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtraWorkerPlanTest {
  private static final ComputerMemory PLENTY = new ComputerMemory(1L << 40, 1L << 40);
  private static final List<SearchView> RUNNING = List.of(search(SearchState.RUNNING, 0, null));
  private static final List<String> EXTRA = List.of("worker-3", "worker-4");

  private Instant now = Instant.EPOCH;
  private final ExtraWorkerPlan plan = plan(8);

  @ParameterizedTest
  @CsvSource({"2, 0", "4, 0", "5, 0", "6, 1", "8, 2", "16, 6", "1024, 62"})
  void thereIsOneWorkerForTwoThreads(int threads, int started) {
    assertThat(plan(threads).toStart(RUNNING, 2, 0, PLENTY)).isEqualTo(started);
    assertThat(plan(threads).toStart(RUNNING, 2 + started, started, PLENTY)).isZero();
  }

  @Test
  void thereAreNoMoreWorkersThanTrialsInAllSearches() {
    SearchView twoLeft = search(SearchState.RUNNING, 98, null);
    SearchView oneLeft = search(SearchState.RUNNING, 99, null);

    assertThat(plan.toStart(List.of(twoLeft), 2, 0, PLENTY)).isZero();
    assertThat(plan.toStart(List.of(twoLeft, oneLeft), 2, 0, PLENTY)).isEqualTo(1);
  }

  @Test
  void aSearchThatStartsNoMoreTrialsGetsNoWorkers() {
    List<SearchView> searches =
        List.of(
            search(SearchState.PAUSED, 0, null),
            search(SearchState.CANCELLED, 0, null),
            search(SearchState.FINISHED, 0, null),
            search(SearchState.RUNNING, 0, 1));

    assertThat(plan.toStart(searches, 2, 0, PLENTY)).isZero();
    assertThat(plan.toStart(List.of(search(SearchState.RUNNING, 0, 2)), 2, 0, PLENTY)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "4, 4, 0, 0",
    "8, 8, 0, 1",
    "16, 16, 0, 4",
    "16, 16, 3, 1",
    "32, 1, 0, 0",
    "32, 5, 0, 2"
  })
  void theMemoryLimitsThem(long totalGib, long availableGib, int extra, int started) {
    ComputerMemory memory = new ComputerMemory(totalGib << 30, availableGib << 30);

    assertThat(plan(16).toStart(RUNNING, 2 + extra, extra, memory)).isEqualTo(started);
  }

  @Test
  void theyStopAMinuteAfterTheLastSearchHasRun() {
    List<SearchView> paused = List.of(search(SearchState.PAUSED, 0, null));

    assertThat(stoppedAt(0, RUNNING)).isEmpty();
    assertThat(stoppedAt(600, RUNNING)).isEmpty();
    assertThat(stoppedAt(659, paused)).isEmpty();
    assertThat(stoppedAt(660, paused)).isEqualTo(EXTRA);
  }

  @Test
  void aWorkerThatTrainsOrHelpsStaysUntilItHasBeenFreeForAMinute() {
    WorkerView trains = worker("laptop-worker-3", 0, null);
    WorkerView helps = worker("laptop-worker-4", 1, "run");
    WorkerView elsewhere = worker("worker-4", 0, null);

    assertThat(stoppedAt(0, RUNNING)).isEmpty();
    assertThat(stoppedAt(600, List.of(), trains, helps)).isEmpty();
    assertThat(stoppedAt(660, List.of(), trains, elsewhere)).containsExactly("worker-4");
    assertThat(stoppedAt(719, List.of())).doesNotContain("worker-3");
    assertThat(stoppedAt(720, List.of())).contains("worker-3");
  }

  @Test
  void aNewWorkerWithTheNameOfAnEarlierOneHasItsOwnMinute() {
    assertThat(stoppedAt(0, RUNNING)).isEmpty();
    assertThat(plan.toStop(RUNNING, List.of(), List.of())).isEmpty();

    assertThat(stoppedAt(600, List.of())).isEmpty();
  }

  private List<String> stoppedAt(int second, List<SearchView> searches, WorkerView... views) {
    now = Instant.ofEpochSecond(second);
    return plan.toStop(searches, List.of(views), EXTRA);
  }

  private ExtraWorkerPlan plan(int threads) {
    return new ExtraWorkerPlan(new ThreadLimit(threads), "laptop-", () -> now);
  }

  private static WorkerView worker(String id, int freeSlots, @Nullable String helped) {
    return new WorkerView("UP", id, "", "cpu", 1, freeSlots, List.of(), null, null, helped, null);
  }

  /** Of 100 trials; it has been active for a minute. */
  private static SearchView search(SearchState state, int ended, @Nullable Integer minutes) {
    return new SearchView(
        "id",
        null,
        state,
        "",
        ModelType.MLP,
        "mnist",
        SearchMethod.RANDOM,
        Map.of(),
        100,
        minutes,
        9,
        Instant.EPOCH,
        null,
        ended,
        ended,
        0,
        60,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        null,
        null,
        List.of(),
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
