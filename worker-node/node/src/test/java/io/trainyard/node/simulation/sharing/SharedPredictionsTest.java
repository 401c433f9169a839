package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.MessageEnvelope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Guests predict items of the test and the assessment, and the owner relies on none of them. */
@Tag("long")
class SharedPredictionsTest {
  private final SharedRun run = new SharedRun();
  private final Guest guest = run.addGuest();

  SharedPredictionsTest() {
    run.settings = run.settings.withEpochs(3);
    run.validation = Examples.mixed(2_000, SharedRun.PART_SIZE);
  }

  @Test
  void aGuestPredictsAsTheOwnerWould() throws IOException {
    TrainingOutcome.Finished end = run.finish();

    assertThat(testedByOwnNetwork(end)).isEqualTo(end.test().score().value(), within(1e-9));
    assertThat(guest.fetched).as("a part of the test split").anyMatch(part -> part >= 32);
    float[] own = end.network().predict(all(end.network(), run.training));
    List<Integer> known = new ArrayList<>();
    run.owner.thread.execute(() -> compareKnownPredictions(own, known));
    run.time.advance(Duration.ofSeconds(1));
    assertThat(known).hasSizeGreaterThanOrEqualTo(SharedRun.PART_SIZE);
  }

  private void compareKnownPredictions(float[] own, List<Integer> known) {
    for (int item = 0; item < run.training.items(); item++) {
      for (float[] outputs : run.predictions().of(item, 1).orElse(List.of())) {
        assertThat(outputs)
            .containsExactly(Arrays.copyOfRange(own, 3 * item, 3 * item + 3), within(1e-5f));
        known.add(item);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"wrong", "NaN", "cut"})
  void faultyPredictionsDoNotChangeTheTestScore(String fault) throws IOException {
    // The owner uses predictions only for whole batches, so the guest must have several parts.
    run.test = Examples.mixed(1_200, SharedRun.PART_SIZE);
    List<MessageEnvelope> damaged = new ArrayList<>();
    guest.damage =
        Optional.of(envelope -> {
          if (!(envelope.message() instanceof HelperMessage.Predictions)) {
            return envelope;
          }
          damaged.add(envelope);
          return new MessageEnvelope(envelope.message(), damage(envelope.payload(), fault));
        });

    TrainingOutcome.Finished end = run.finish();

    assertThat(damaged).isNotEmpty();
    assertThat(end.test().score().value()).isEqualTo(testedByOwnNetwork(end), within(1e-9));
  }

  private static byte[] damage(byte[] outputs, String fault) {
    ByteBuffer damaged = ByteBuffer.allocate(outputs.length - (fault.equals("cut") ? 4 : 0));
    while (damaged.hasRemaining()) {
      damaged.putFloat(fault.equals("NaN") ? Float.NaN : damaged.position() % 12 == 0 ? 1 : 0);
    }
    return damaged.array();
  }

  @Test
  void theOwnerDoesNotWaitForThePredictionsOfALostGuest() {
    run.beforePhase =
        phase -> {
          if (phase == TrainingPhase.VALIDATE && run.epochs.size() == 2) {
            guest.process.suspend();
          }
        };

    TrainingOutcome.Finished end = run.finish();

    assertThat(end.phaseTimes().test()).isCloseTo(500 * Computer.ITEM_NANOS / 3e9, within(0.01));
  }

  private double testedByOwnNetwork(TrainingOutcome.Finished end) throws IOException {
    Batch items = all(end.network(), run.test);
    var evaluator = run.layout().target().newEvaluator();
    evaluator.add(items, end.network().predict(items));
    return evaluator.result().score().value();
  }

  private static Batch all(Network network, SplitData split) throws IOException {
    Batch batch = network.newBatch((int) split.items());
    try (BatchLoader items = split.inOrder()) {
      items.next(batch);
    }
    return batch;
  }
}
