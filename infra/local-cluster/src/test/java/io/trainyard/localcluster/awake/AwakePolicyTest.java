package io.trainyard.localcluster.awake;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ComputerView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AwakePolicyTest {
  private static final Duration STEP = Duration.ofSeconds(10);

  private Instant now = Instant.EPOCH;
  private final AwakePolicy host = new AwakePolicy(Optional.empty(), () -> now);
  private final AwakePolicy guest = new AwakePolicy(Optional.of("laptop"), () -> now);

  @Test
  void nobodyStaysAwakeWithoutARun() {
    observe(null, null);
    guest.observeOutage();

    assertThat(host.mustStayAwake()).isFalse();
    assertThat(guest.mustStayAwake()).isFalse();
  }

  @Test
  void aGuestStaysAwakeOnlyForItsOwnWorkAndTheHostForAnybodys() {
    observe("r-1", null);
    assertThat(host.mustStayAwake()).isTrue();
    assertThat(guest.mustStayAwake()).isFalse();

    now = now.plus(AwakePolicy.AFTER_WORK);
    assertThat(host.mustStayAwake()).isFalse();

    observe(null, "r-2");
    assertThat(host.mustStayAwake()).isTrue();
    assertThat(guest.mustStayAwake()).isTrue();
  }

  @Test
  void aGuestThatIsCutOffAtWorkWaitsForTheNetworkButNotForEver() {
    observe("r-1", "r-1");

    passOutage(AwakePolicy.MAX_OUTAGE);
    // Its workers need a moment to help again.
    observe("r-1", null);
    assertThat(guest.mustStayAwake()).isTrue();

    passOutage(AwakePolicy.AFTER_WORK);
    assertThat(guest.mustStayAwake()).isFalse();
  }

  private void passOutage(Duration time) {
    for (long left = time.dividedBy(STEP); left > 0; left--) {
      now = now.plus(STEP);
      guest.observeOutage();
    }
  }

  private void observe(@Nullable String runOfDesk, @Nullable String runOfLaptop) {
    List<ComputerView> computers = List.of(view("desk", runOfDesk), view("laptop", runOfLaptop));
    host.observe(computers);
    guest.observe(computers);
  }

  private static ComputerView view(String name, @Nullable String run) {
    String state = run == null ? "IDLE" : "HELPING";
    return new ComputerView(
        name, name.equals("desk"), state, run, null, 2, 2, 1, null, null, List.of(), 0, 0, null);
  }
}
