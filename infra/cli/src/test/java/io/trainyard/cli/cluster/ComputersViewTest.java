package io.trainyard.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComputersViewTest {
  private static final Computer LAB =
      new Computer("lab", 8, 16_000_000_000L, null, 6, null, null, null);
  private static final Computer RELEASED =
      new Computer("old", 4, 8_000_000_000L, null, null, null, null, null);

  @Test
  void theWorkersOfOneComputerShareItsThreads() {
    assertThat(lines(LAB, LAB)).containsExactly("The workers share 6 threads on 8 cores.");
    assertThat(lines(RELEASED)).isEmpty();
  }

  @Test
  void severalComputersAreATable() {
    assertThat(lines(LAB, RELEASED))
        .map(line -> line.strip().replaceAll(" +", " "))
        .containsExactly(
            "COMPUTER CORES THREADS MEMORY ROUND TRIP WORKERS",
            "lab 8 6 16.0 GB w",
            "old 4 8.0 GB w");
  }

  @Test
  void theScriptsOfTheUserAreTheirOwn() {
    Computer open = RELEASED.with(new ScriptOffer(List.of("alice", "host"), List.of(), null));

    assertThat(lines(open)).containsExactly("old runs your scripts and those of alice.");
  }

  private static List<String> lines(Computer... computers) {
    List<WorkerView> workers =
        Stream.of(computers)
            .map(on -> new WorkerView("UP", "w", "a", "cpu", 1, 1, List.of(), null, null, null, on))
            .toList();
    return ComputersView.of(new WorkerList(workers)).lines("host");
  }
}
