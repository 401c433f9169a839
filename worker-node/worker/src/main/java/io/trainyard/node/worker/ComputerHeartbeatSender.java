package io.trainyard.node.worker;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.worker.WorkerDependencies.HeartbeatSender;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the computer to heartbeats, and measures how long each one takes to the broker and back. For
 * one heartbeat at a time.
 */
final class ComputerHeartbeatSender implements HeartbeatSender {
  private static final double NANOS_PER_MILLI = 1e6;

  private final HeartbeatSender sender;
  private final String name;
  private final long memory;
  private final Supplier<Computer.@Nullable Load> load;
  private final TrainingBackend backend;
  private volatile @Nullable Double roundTripMillis;

  ComputerHeartbeatSender(
      HeartbeatSender sender,
      String name,
      Supplier<Computer.@Nullable Load> load,
      TrainingBackend backend) {
    this.load = load;
    this.backend = backend;
    this.sender = sender;
    this.name = name;
    this.memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  @Override
  public CompletableFuture<?> send(Heartbeat.OfWorker heartbeat) {
    Computer computer =
        new Computer(
            name,
            Runtime.getRuntime().availableProcessors(),
            memory,
            roundTripMillis,
            ComputeThreads.shared().limit(),
            load.get(),
            backend.work(),
            null);
    long start = System.nanoTime();
    return sender
        .send(heartbeat.on(computer.with(backend.scripts())))
        .thenRun(() -> roundTripMillis = (System.nanoTime() - start) / NANOS_PER_MILLI);
  }
}
