package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome.Finished;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A continuation never ends with a worse network than the model of the run before it. */
class ContinuedBestTest {
  private static final int EPOCHS = 12;
  private static final int MORE = 2;
  private static final double GOOD_RATE = 0.03;

  /** With its strong weight decay, this continuation destroys the trained parameters. */
  private static final double HARMFUL_RATE = 5;

  private final List<TrainingSnapshot> states = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "3, false", "3, true"})
  void keepsTheEarlierModelIfNoEpochIsBetter(int folds, boolean fromModel) throws IOException {
    Finished parent = train(job(folds, EPOCHS, GOOD_RATE, "best"));
    TrainingSnapshot start = fromModel ? modelOf(parent) : last().forNewTraining();

    Finished child = train(job(folds, EPOCHS + MORE, HARMFUL_RATE, "best").continuingFrom(start));

    assertThat(child.epochs()).isEqualTo(EPOCHS + MORE);
    assertThat(parameters(child)).isEqualTo(parameters(parent));
    assertThat(child.best().orElseThrow().epoch()).isEqualTo(parent.best().orElseThrow().epoch());
    assertThat(child.newestEpoch()).isLessThanOrEqualTo(EPOCHS);
    assertThat(child.test()).isEqualTo(parent.test());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "3, false", "3, true"})
  void stillKeepsItAfterAPause(int folds, boolean fromModel) throws IOException {
    Finished parent = train(job(folds, EPOCHS, GOOD_RATE, "best"));
    TrainingSnapshot start = fromModel ? modelOf(parent) : last().forNewTraining();
    TrainingJob more = job(folds, EPOCHS + MORE, HARMFUL_RATE, "best");
    train(more.continuingFrom(start));

    Finished resumed = train(more.resumingFrom(states.get(0), List.of()));

    assertThat(parameters(resumed)).isEqualTo(parameters(parent));
  }

  @Test
  void keepsTheBestNetworkOfARunThatWasCancelledWithinAnEpoch() throws IOException {
    Finished parent = train(job(1, EPOCHS, GOOD_RATE, "best"));
    TrainingJob more = job(1, EPOCHS + MORE, HARMFUL_RATE, "best");
    train(more.continuingFrom(last().forNewTraining()));
    TrainingSnapshot cancelled = states.get(1);

    Finished child = train(more.continuingFrom(cancelled.forNewTraining()));

    assertThat(cancelled.progress().epoch().iterations()).isPositive();
    assertThat(parameters(child)).isEqualTo(parameters(parent));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void takesANewEpochThatIsBetter(int folds) throws IOException {
    Finished parent = train(job(folds, 1, GOOD_RATE / 10, "best"));

    Finished child = train(job(folds, EPOCHS, GOOD_RATE, "best").continuingFrom(modelOf(parent)));

    assertThat(child.newestEpoch()).isGreaterThan(1);
    assertThat(child.test().score().value()).isGreaterThan(parent.test().score().value() + 0.1);
  }

  @Test
  void aRunThatKeepsItsLastNetworkStillDoes() throws IOException {
    Finished parent = train(job(1, EPOCHS, GOOD_RATE, "last"));

    Finished child =
        train(job(1, EPOCHS + MORE, GOOD_RATE, "last").continuingFrom(modelOf(parent)));

    assertThat(child.best()).isEmpty();
    assertThat(child.newestEpoch()).isEqualTo(EPOCHS + MORE);
    assertThat(parameters(child)).isNotEqualTo(parameters(parent));
  }

  private static TrainingJob job(int folds, int epochs, double rate, String keep) {
    Map<String, Object> settings =
        Map.of(
            "folds",
            folds,
            "keep",
            keep,
            "units",
            List.of(16),
            "optimizer",
            "adamw",
            "weightDecay",
            0.2,
            "patience",
            50);
    return SmallJobs.of(160, new Hyperparameters(epochs, 32, rate, 1, settings));
  }

  /** Returns what a model file has: the kept parameters, and the counts of the whole run. */
  private static TrainingSnapshot modelOf(Finished run) {
    NetworkState state =
        new NetworkState(
            FloatArray.of(parameters(run)),
            FloatArray.zeros(0),
            (int) run.iteration(),
            run.epochs());
    return TrainingSnapshot.ofTrainedNetwork(
        state, run.best().map(BestEpoch::epoch).orElse(run.epochs()));
  }

  private static float[] parameters(Finished run) {
    return FloatArray.joined(run.networks().stream().map(Network::copyParameters).toList())
        .toArray();
  }

  private TrainingSnapshot last() {
    return states.getLast();
  }

  /** Collects each state that could be saved, after it has gone through a checkpoint file. */
  private Finished train(TrainingJob job) throws IOException {
    states.clear();
    TrainingListener saver =
        new TrainingListener() {
          @Override
          public void checkpointPossible(RunningTraining training, boolean epochEnded) {
            states.add(stored(job, training.copyState()));
          }
        };
    return (Finished) new Trainer(System::nanoTime).train(job, saver, () -> false, List::of);
  }

  private static TrainingSnapshot stored(TrainingJob job, TrainingSnapshot state) {
    ModelProvenance provenance =
        new ModelProvenance(
            job.layout().model(),
            "0f".repeat(32),
            true,
            List.of(12),
            3,
            List.of("a", "b", "c"),
            job.hyperparameters(),
            0,
            0,
            SoftwareVersions.current(),
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    try {
      TrainingCheckpoint checkpoint = TrainingCheckpoint.of("run-1", 1, provenance, state);
      return Checkpoints.read(SampleCheckpoints.bytes(checkpoint)).state();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
