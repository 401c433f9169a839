package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shared runs with random faults, under the invariants of {@link ProtocolCheck} and {@link
 * SharedRun#finish}. {@code -Dsimulation.seeds=1000} runs more, {@code -Dsimulation.seed=N} one.
 */
@Tag("long")
class SeededFaultsTest {
  private static final int SEEDS = Integer.getInteger("simulation.seeds", 12);
  private static final @Nullable Long ONE = Long.getLong("simulation.seed");

  @Test
  void everyRunEndsAndLearns() {
    List<SharedRun> runs =
        (ONE == null ? LongStream.range(0, SEEDS) : LongStream.of(ONE))
            .mapToObj(SeededFaultsTest::finish)
            .toList();

    if (ONE == null) {
      assertThat(runs)
          .as("a result has arrived twice")
          .anyMatch(run -> run.check.ignoredResults > 0);
      assertThat(runs)
          .as("an owner has lost work")
          .anyMatch(run -> run.countedItems > 4 * run.training.items());
      assertThat(runs)
          .anyMatch(run -> run.log.stream().anyMatch(line -> line.endsWith("helps again")));
    }
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    assertThat(finish(1).epochs).isEqualTo(finish(1).epochs);
  }

  private static SharedRun finish(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    SharedRun run = new SharedRun();
    run.settings = run.settings.withEpochs(4);
    run.training = Examples.mixed(5_000 + random.nextInt(1_000), SharedRun.PART_SIZE);
    run.streams = random.nextInt(4) == 0;
    run.redis.random = random;
    run.redis.faultShare = 0.1 * random.nextDouble();
    boolean largeSteps = seed % 3 == 2;
    if (largeSteps) {
      run.useMuon(4);
    }
    for (Guest guest : run.addGuests((largeSteps ? 4 : 1) + random.nextInt(4))) {
      guest.slowness = Math.exp(random.nextDouble() * 2 - 1);
      guest.delay = Duration.ofMillis(random.nextInt(200));
      guest.capacity = random.nextBoolean() ? 1_000 : 2 + random.nextInt(3);
    }
    for (int fault = 0; fault < 6; fault++) {
      addFault(run, random);
    }
    try {
      run.finish();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("replay with -Dsimulation.seed=" + seed, e);
    }
    return run;
  }

  private static void addFault(SharedRun run, Random random) {
    Guest guest = run.guests().get(random.nextInt(run.guests().size()));
    double from = 50 * random.nextDouble();
    double to = from + 12 * random.nextDouble();
    switch (random.nextInt(6)) {
      case 0 -> guest.closeLid(from, to);
      case 1 -> run.at(from, guest::restart);
      case 2 -> run.at(from, run::restartOwner);
      case 3 -> {
        run.at(from, () -> run.redis.away = true);
        run.at(to, () -> run.redis.away = false);
      }
      case 4 -> {
        run.at(from, () -> guest.lend(false));
        run.at(to, () -> guest.lend(true));
      }
      default -> {
        run.at(from, () -> run.owner.process.suspend());
        run.at(to, () -> run.owner.process.resume());
      }
    }
  }
}
