package io.trainyard.tools.window;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.live.LogBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** A connection with many runs but no cluster. Use it on the JavaFX thread. */
final class ManyRunsConnection implements ClusterConnection {
  private static final Instant BEGAN = Instant.parse("2026-01-01T00:00:00Z");
  private static final List<ModelType> MODELS =
      List.of(ModelType.CNN, ModelType.MLP, ModelType.LSTM);
  private static final String[] DATASETS = {"mnist", "fashion", "signs", "letters"};

  private final ReadOnlyObjectWrapper<ConnectionState> state =
      new ReadOnlyObjectWrapper<>(new ConnectionState.Connected("measured", BEGAN));
  private final ReadOnlyObjectWrapper<ClusterSnapshot> snapshot;

  ManyRunsConnection(int count) {
    List<RunView> runs = new ArrayList<>();
    for (int i = count; i > 0; i--) {
      runs.add(run(i, 0));
    }
    snapshot = new ReadOnlyObjectWrapper<>(ClusterSnapshot.EMPTY.withRuns(runs));
  }

  /** Publishes changes of the newest runs, as happens every second. */
  void updateRuns(int second) {
    List<RunView> runs = new ArrayList<>(snapshot.get().runs());
    for (int i = 0; i < 10; i++) {
      runs.set(i, run(runs.size() - i, second));
    }
    snapshot.set(snapshot.get().withRuns(runs));
  }

  private static RunView run(int number, int second) {
    ModelType model = MODELS.get(number % MODELS.size());
    String dataset = DATASETS[number % DATASETS.length];
    Instant submitted = BEGAN.plusSeconds(60L * number);
    RunState state = number % 7 == 0 ? RunState.FAILED : RunState.CANCELLED;
    return new RunView(
        String.format("%016x", number * 0x9E3779B97F4A7C15L),
        dataset + "-" + model.name().toLowerCase(Locale.ROOT) + "-" + number,
        state,
        submitted.plusSeconds(second),
        "changed in second " + second,
        List.of("batch-" + number % 20),
        /* notes= */ null,
        /* archived= */ false,
        /* priority= */ 0,
        /* parent= */ null,
        /* attempt= */ 1,
        /* losses= */ 0,
        "worker-" + (1 + number % 2),
        submitted,
        submitted.plusSeconds(1),
        submitted.plusSeconds(number % 900),
        /* error= */ null,
        /* attempts= */ List.of(),
        /* origin= */ null,
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        TrainingWork.of(model, dataset, Hyperparameters.defaultsOf(model)));
  }

  @Override
  public ReadOnlyObjectProperty<ConnectionState> state() {
    return state.getReadOnlyProperty();
  }

  @Override
  public ReadOnlyObjectProperty<ClusterSnapshot> snapshot() {
    return snapshot.getReadOnlyProperty();
  }

  @Override
  public TrainyardClient client() {
    throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "These runs have no cluster.");
  }

  @Override
  public Optional<ClusterAddress> address() {
    return Optional.empty();
  }

  @Override
  public LogBuffer log() {
    return new LogBuffer();
  }

  @Override
  public void updateRun(RunView run) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void refresh() {
    snapshot.set(snapshot.get());
  }
}
