package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.UnixSignals;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Stores large blobs in a Cassandra node of its own, with the settings of a local cluster. */
@Tag("long")
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlowCassandraIT {
  private static final long MIB = 1 << 20;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final RealServices services;
  private final CassandraSession session;
  private final BlobStore store;
  private final long pid;

  SlowCassandraIT() throws IOException, InterruptedException {
    services = new RealServices();
    session = services.cassandra(meters);
    store = CassandraTables.blobs(session, Clock.systemUTC(), meters);
    pid = services.cassandraPid();
  }

  @AfterAll
  void end() throws IOException {
    session.close();
    services.close();
  }

  @Test
  void storedPartsDoNotStayOnTheHeap() throws IOException {
    store.putVerified(BlobKind.WEIGHTS, noise(400, part -> {}), Map.of());

    assertThat(liveBytesOnTheHeap() / MIB).isLessThan(80);
  }

  @Test
  void storingWaitsForANodeThatPausesLongerThanAllTimeouts() {
    AtomicInteger passes = new AtomicInteger();
    BlobContent content =
        noise(
            30,
            part -> {
              // The first pass only computes the hash.
              if (part == 10 && passes.incrementAndGet() == 2) {
                pauseCassandra();
              }
            });

    BlobRecord blob = store.putVerified(BlobKind.WEIGHTS, content, Map.of());

    assertThat(passes).hasValue(2);
    assertThat(blob.storedBytes()).isEqualTo(30 * MIB);
    assertThat(services.cassandraPid()).isEqualTo(pid);
  }

  private void pauseCassandra() {
    UnixSignals.freeze(pid);
    CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, DaemonThreads.perTask("test"))
        .execute(() -> UnixSignals.thaw(pid));
  }

  private static BlobContent noise(int parts, IntConsumer beforePart) {
    return out -> {
      SplittableRandom random = new SplittableRandom(parts);
      byte[] bytes = new byte[BlobPartTable.PART_BYTES];
      for (int part = 0; part < parts; part++) {
        beforePart.accept(part);
        random.nextBytes(bytes);
        out.write(bytes);
      }
    };
  }

  /** The size of all byte arrays after a full garbage collection. */
  private long liveBytesOnTheHeap() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram = new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram").start();
    String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher arrays = Pattern.compile("(\\d+) +\\[B ").matcher(text);
    assertThat(arrays.find()).as(text).isTrue();
    return Long.parseLong(arrays.group(1));
  }
}
