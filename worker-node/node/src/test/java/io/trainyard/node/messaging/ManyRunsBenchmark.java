package io.trainyard.node.messaging;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.run.RunView;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunViews;
import io.trainyard.store.Stores;
import io.trainyard.store.embedded.EmbeddedStores;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;

/**
 * Adds the runs of a month to a stopped home of the embedded mode, for infra/benchmarks/README.md.
 * They share the model of its newest run. Run it by hand with the home and the number of runs.
 */
final class ManyRunsBenchmark {
  private ManyRunsBenchmark() {}

  public static void main(String[] args) {
    TrainyardHome home = TrainyardHome.open(Path.of(args[0]));
    Path folder = LocalClusterFolder.of(home, Topology.embedded()).embeddedStore();
    try (Stores stores = EmbeddedStores.open(folder, Clock.systemUTC(), new SimpleMeterRegistry());
        LogJournal journal = new LogJournal(stores.log())) {
      Run newest = journal.start().join().newestFirst().findFirst().orElseThrow();
      try (DatedRecordWriter writer = new DatedRecordWriter(stores.log())) {
        RunView trained = RunViews.of(newest, null, null);
        new MonthOfRuns(writer, trained, Integer.parseInt(args[1]), Instant.now()).write();
      }
    }
  }
}
