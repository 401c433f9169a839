package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.store.cache.LinkMeter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UtilizationMeterTest {
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong computed = new AtomicLong();
  private final LinkMeter link = new LinkMeter(nanos::get);
  private final UtilizationMeter meter = new UtilizationMeter(computed::get, link, nanos::get);

  @Test
  void overlappingRequestsCountOnceAndAnArrivalByItsSize() {
    link.began();
    link.began();
    nanos.addAndGet(100_000_000);
    link.ended(125_000);
    link.ended(250_000);
    link.arrived(375_000);
    computed.addAndGet(500_000_000);
    nanos.addAndGet(900_000_000);

    Computer.Work work = meter.measure();

    assertThat(List.of(work.seconds(), work.computing(), work.exchanging()))
        .containsExactly(1.0, 0.5, 0.2);
    assertThat(work.linkMegabits()).isCloseTo(30, within(1e-9));
  }

  @Test
  void anExchangeBesideTheComputingDoesNotCount() {
    link.began();
    computed.set(nanos.addAndGet(1_000_000_000));
    link.ended(10);

    assertThat(meter.measure()).isEqualTo(new Computer.Work(1, 1, 0, null));
  }
}
