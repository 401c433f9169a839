package io.trainyard.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates clusters with random faults. {@code -Plong -Dsimulation.seeds=10000} runs more
 * simulations, {@code -Plong -Dsimulation.seed=N} replays one.
 */
class SimulationTest {
  private static final int SEEDS = Integer.getInteger("simulation.seeds", 250);
  private static final int QUICK_SEEDS = 25;
  private static final int FIRST_HELPER_SEEDS = 25;
  private static final int HELPER_SEEDS = Integer.getInteger("simulation.seeds", 100);
  private static final Long ONE = Long.getLong("simulation.seed");

  /** Two tests examine the simulations with faults; each seed runs once. */
  private static final Map<Long, Simulation.Report> WITH_FAULTS = new ConcurrentHashMap<>();

  @Test
  void invariantsHoldDespiteFaults() {
    assertInvariantsHold(seeds().limit(QUICK_SEEDS));
  }

  @Test
  @Tag("long")
  @Tag("release")
  void invariantsHoldForTheOtherSeeds() {
    assertInvariantsHold(ONE == null ? seeds().skip(QUICK_SEEDS) : seeds());
  }

  private static void assertInvariantsHold(LongStream seeds) {
    assertNoViolations(seeds.parallel().mapToObj(SimulationTest::withFaults).toList());
  }

  private static void assertNoViolations(List<Simulation.Report> reports) {
    assertThat(reports.stream().filter(report -> !report.violations().isEmpty()))
        .as("replay one with -Dsimulation.seed=N")
        .isEmpty();
  }

  @Test
  @Tag("long")
  void invariantsHoldWhenWorkersTrainRunsTogether() {
    List<Simulation.Report> reports =
        seeds().limit(FIRST_HELPER_SEEDS).mapToObj(Simulation::withHelpers).toList();

    assertNoViolations(reports);
    if (ONE == null) {
      assertThat(kinds(reports.stream()))
          .containsKeys("late answer", "second answer")
          .containsKeys("helper killed", "helper frozen", "helper taken back within a round")
          .containsKeys("owner killed with 3 helpers", "Redis failed");
    }
  }

  @Test
  @Tag("long")
  @Tag("release")
  void invariantsHoldForTheOtherSeedsWithHelpers() {
    LongStream others = seeds().limit(HELPER_SEEDS).skip(FIRST_HELPER_SEEDS);

    assertNoViolations(others.mapToObj(Simulation::withHelpers).toList());
  }

  @Test
  void noAttemptIsLostWithoutFaults() {
    assertThat(
            seeds()
                .limit(20)
                .mapToObj(Simulation::withoutFaults)
                .filter(report -> report.losses() > 0 || !report.violations().isEmpty()))
        .isEmpty();
  }

  /** Without losses, declines and pauses the other tests would prove nothing. */
  @Test
  void faultsOfAllKindsOccur() {
    assertThat(kinds(LongStream.rangeClosed(1, QUICK_SEEDS).mapToObj(SimulationTest::withFaults)))
        .containsKeys("AttemptLost", "AttemptFailed", "HandedOver", "Declined", "ClaimExpired")
        .containsKeys("CheckpointSaved", "SteerApplied", "SUCCEEDED", "FAILED", "CANCELLED")
        .containsKeys("SearchControlled", "TrialReported", "SearchEnded")
        .containsKeys("was stopped", "is paused", "makes room", "was cancelled");
  }

  @Test
  void sameSeedProducesTheSameResult() {
    assertThat(Simulation.withFaults(7)).isEqualTo(Simulation.withFaults(7));
    assertThat(Simulation.withHelpers(7)).isEqualTo(Simulation.withHelpers(7));
  }

  private static Simulation.Report withFaults(long seed) {
    return WITH_FAULTS.computeIfAbsent(seed, Simulation::withFaults);
  }

  private static Map<String, Integer> kinds(Stream<Simulation.Report> reports) {
    Map<String, Integer> kinds = new TreeMap<>();
    reports.forEach(
        report -> report.kinds().forEach((kind, n) -> kinds.merge(kind, n, Integer::sum)));
    return kinds;
  }

  private static LongStream seeds() {
    return ONE == null ? LongStream.rangeClosed(1, SEEDS) : LongStream.of(ONE);
  }
}
