package io.trainyard.node.service;

import java.time.Duration;

/** Where the ranks of one script exchange their tensors. Thread-safe; never blocks. */
@FunctionalInterface
public interface RankHub {
  /** In the place of a process, it says that the rank has ended. */
  String ENDED = "ended";

  /**
   * Who connects, for the first time or again.
   *
   * @param process differs if a further Python has become this rank
   * @param received how many answers that process has got so far
   * @param timeout that the script has set for its calls; zero without one
   */
  record Hello(int rank, String process, long received, Duration timeout) {}

  /** One direction of a connection. */
  interface Outlet {
    /** The caller no longer changes the bytes. */
    void write(byte[] bytes);

    void close();
  }

  /** Returns the way to the hub. Only one thread at a time may write to it. */
  Outlet connect(Hello hello, Outlet toRank);
}
