package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.CorruptBlobException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissingPartCopierTest {
  private static void copy(InMemoryReplicas replicas) {
    BlobRecord blob = replicas.blob();
    DamagedBlobRepair repair =
        new DamagedBlobRepair(replicas, lost -> {}, new SimpleMeterRegistry());
    new MissingPartCopier(replicas, id -> repair.repair(blob)).copyToAllReplicas(blob);
  }

  @Test
  void copiesABlobOfManyPartsToTheNodeThatMissedIt() {
    InMemoryReplicas replicas = new InMemoryReplicas(100);
    IntStream.range(0, 100).forEach(part -> replicas.lose(1, part));

    copy(replicas);

    assertThat(replicas.isIntact(1)).isTrue();
    assertThat(replicas.writtenParts).hasSize(100);
    assertThat(replicas.writeTime(1, 99)).isEqualTo(InMemoryReplicas.WRITTEN_AT);
  }

  @Test
  void repairsADamagedPartBeforeItCopies() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(0, 2, false);
    replicas.lose(1, 5);

    copy(replicas);

    assertThat(replicas.isIntact(0)).isTrue();
    assertThat(replicas.isIntact(1)).isTrue();
  }

  @Test
  void copiesNothingOfALostBlob() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(0, 2, false);
    replicas.lose(1, 2);

    assertThatThrownBy(() -> copy(replicas)).isInstanceOf(CorruptBlobException.class);

    assertThat(replicas.writtenParts).isEmpty();
  }
}
