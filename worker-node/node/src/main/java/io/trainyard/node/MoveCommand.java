package io.trainyard.node;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.master.maintenance.BlobsReferencedByRuns;
import io.trainyard.node.messaging.LogJournal;
import io.trainyard.node.weights.WeightsBlobs;
import io.trainyard.store.Stores;
import io.trainyard.store.move.MoveListener;
import io.trainyard.store.move.StoreCopy;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code --move}: copies the data between the embedded mode and a cluster whose services run. The
 * supervisor reads its lines: {@code move copy|audit PERCENT}, {@code note SENTENCE}, and after a
 * failure {@code failed SENTENCE}.
 */
record MoveCommand(NodeConfig config, PrintStream out) implements MoveListener {
  private static final Logger LOG = LoggerFactory.getLogger(MoveCommand.class);
  private static final String TO_CLUSTER = "to-cluster";
  private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(10);

  /** Returns true if the copy is whole. */
  boolean run(String direction) {
    Optional<Path> folder = config.embeddedDir();
    if (folder.isEmpty() || !List.of(TO_CLUSTER, "to-embedded").contains(direction)) {
      print("failed --move needs to-cluster or to-embedded, and trainyard.embedded-dir.");
      return false;
    }
    Clock clock = Clock.systemUTC();
    try (Stores embedded =
            ConfiguredStores.embedded(folder.get(), clock, new SimpleMeterRegistry());
        Stores cluster = ConfiguredStores.cluster(config, clock, new SimpleMeterRegistry())) {
      if (direction.equals(TO_CLUSTER)) {
        move(embedded, cluster);
      } else {
        move(cluster, embedded);
      }
      return true;
    } catch (RuntimeException e) {
      // Whatever it is, the supervisor must discard the copy, and tell the user why.
      LOG.error("The data was not moved", e);
      Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
      print("failed " + Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
      return false;
    }
  }

  private void move(Stores from, Stores to) {
    new StoreCopy(from, to, this).run();
    for (String id : referencedBlobs(to)) {
      if (to.blobs().find(id).isEmpty()
          && from.blobs().find(id).filter(b -> !b.isDamaged()).isPresent()) {
        throw new TrainyardException(ErrorCode.INTERNAL, "The copy lacks the blob " + id + ".");
      }
    }
  }

  /** Reads the copy's own journal and datasets, and not the list of blobs that was copied. */
  private static Set<String> referencedBlobs(Stores stores) {
    Set<String> ids = new HashSet<>(WeightsBlobs.referenced());
    try (LogJournal journal = new LogJournal(stores.log())) {
      journal.start().orTimeout(REPLAY_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
      ids.addAll(new BlobsReferencedByRuns(journal, REPLAY_TIMEOUT).get());
    }
    DatasetCatalog catalog = new DatasetCatalog(stores.datasets(), stores.blobs());
    for (DatasetRow row : stores.datasets().allWithQuorum()) {
      String manifest = row.view().id();
      ids.add(manifest);
      if (stores.blobs().find(manifest).isPresent()) {
        ids.addAll(catalog.blobsOf(manifest));
      }
    }
    return ids;
  }

  @Override
  public void progress(Stage stage, int percent) {
    print("move " + stage.name().toLowerCase(Locale.ROOT) + " " + percent);
  }

  @Override
  public void note(String sentence) {
    print("note " + sentence);
  }

  private void print(String line) {
    out.println(line.replaceAll("\\R", " "));
    out.flush();
  }
}
