package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.CorruptBlobException;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** The blobs of many parts here also pass with a heap that is smaller than they are. */
class DamagedBlobRepairTest {
  private static final int MANY = 100;

  private final List<String> lost = new ArrayList<>();

  private IntactBlob repair(InMemoryReplicas replicas) {
    return new DamagedBlobRepair(replicas, lost::add, new SimpleMeterRegistry())
        .repair(replicas.blob());
  }

  @Test
  void combinesTheIntactPartsOfTwoDamagedReplicas() {
    InMemoryReplicas replicas = new InMemoryReplicas(MANY);
    replicas.damage(0, 37, false);
    replicas.lose(1, 98);

    IntactBlob repaired = repair(replicas);

    assertThat(replicas.isIntact(0)).isTrue();
    assertThat(replicas.isIntact(1)).isTrue();
    assertThat(replicas.writtenParts).containsExactly(37, 98);
    assertThat(replicas.writeTime(0, 37)).isEqualTo(InMemoryReplicas.WRITTEN_AT + 6);
    assertThat(repaired.read(96)).hasSize(4).contains(InMemoryReplicas.correctPart(98));
  }

  @Test
  void findsADamagedPartWithAMatchingChecksum() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(1, 5, true);

    repair(replicas);

    assertThat(replicas.isIntact(1)).isTrue();
    assertThat(replicas.writtenParts).containsExactly(5);
  }

  @Test
  void readsTheIntactReplicaWhileTheNodeOfTheOtherIsDown() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(1, 5, false);
    replicas.stop(1);

    IntactBlob repaired = repair(replicas);

    assertThat(repaired.read(4))
        .containsExactly(InMemoryReplicas.correctPart(4), InMemoryReplicas.correctPart(5));
  }

  @Test
  void doesNotGiveUpABlobWhileANodeIsDownThatMayHaveIt() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(1, 5, false);
    replicas.stop(0);

    assertThatThrownBy(() -> repair(replicas))
        .asInstanceOf(InstanceOfAssertFactories.type(TrainyardException.class))
        .returns(ErrorCode.CASSANDRA_UNAVAILABLE, TrainyardException::code);
    assertThat(lost).isEmpty();
  }

  @Test
  void reportsABlobOfWhichNoReplicaHasAPart() {
    InMemoryReplicas replicas = new InMemoryReplicas(6);
    replicas.damage(0, 3, false);
    replicas.lose(1, 3);

    assertThatThrownBy(() -> repair(replicas))
        .isInstanceOf(CorruptBlobException.class)
        .hasMessageContaining("none of its 2 copies");
    assertThat(lost).containsExactly(replicas.blob().id());
    assertThat(replicas.writtenParts).isEmpty();
  }
}
