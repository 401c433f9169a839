package io.trainyard.store.embedded;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.Partition;
import io.trainyard.store.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;

/** Stores a blob, appends its id to the journal, and prints both, until it is killed. */
final class AppenderMain {
  private AppenderMain() {}

  /** The arguments are the folder and a seed. Opens the folder when its input ends. */
  public static void main(String[] args) throws IOException {
    System.out.println("ready now");
    System.in.readAllBytes();
    Stores stores =
        EmbeddedStores.open(Path.of(args[0]), Clock.systemUTC(), new SimpleMeterRegistry());
    System.out.println("log " + stores.log().id());
    LogWriter writer = stores.log().writer("append", Samples.SOON, Duration.ZERO);
    ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
    for (long seed = Long.parseLong(args[1]); test.isAlive(); seed++) {
      String id = stores.blobs().put(BlobKind.MODEL, Samples.noise(5_000, seed), Map.of()).id();
      long offset = writer.send(Samples.record(Partition.JOURNAL, id)).join();
      System.out.println("stored " + offset + " " + id);
    }
  }
}
