package io.trainyard.desktop.page.models;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.kind.picture.PictureItems;
import io.trainyard.desktop.kind.table.TableItems;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.task.ManualTaskExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ModelsViewModelTest {
  private final FakeModelApi api = new FakeModelApi();
  private final ManualTaskExecutor held = new ManualTaskExecutor();
  private final List<String> failures = new ArrayList<>();
  private final ModelsViewModel models =
      new ModelsViewModel(
          api, held.tasks(), (what, why) -> failures.add(what + ": " + why.getMessage()));

  @Test
  void listsRunsWithACheckpointBeforeFinishedModels() {
    finished("a", "b");
    models.clusterChanged(
        snapshot(
            List.of(
                FakeModelApi.learning("live1", ModelType.CNN, 1, 500L),
                FakeModelApi.learning("live2", ModelType.CNN, 1, null))));

    assertThat(models.rows()).extracting(ModelRow::runId).containsExactly("live1", "a", "b");
    assertThat(models.rows().get(0).learning()).isTrue();
  }

  @Test
  void selectsTheFirstModelAndKeepsItWhenOthersArrive() {
    finished("a", "b");
    assertThat(asked()).containsExactly("a");

    models.clusterChanged(snapshot(List.of(FakeModelApi.learning("live1", ModelType.CNN, 1, 5L))));

    assertThat(asked()).containsExactly("a");
  }

  @Test
  void keepsARunSelectedWhenItsModelArrives() {
    finished("a");
    RunView succeeded = SampleRuns.run("live", RunState.SUCCEEDED);
    String run = succeeded.runId();
    models.clusterChanged(snapshot(List.of(FakeModelApi.learning(run, ModelType.MLP, 1, 5L))));
    models.select(List.of(run));

    models.clusterChanged(snapshot(List.of(succeeded)));
    finished(run);

    assertThat(asked()).containsExactly(run);
    assertThat(models.onlySelected().orElseThrow().learning()).isFalse();
  }

  @Test
  void replacesTheFirstModelWhenTooManyAreSelected() {
    finished("a", "b", "c", "d", "e");
    List.of("b", "c", "d", "e").forEach(models::toggle);

    assertThat(asked()).hasSize(TriedModels.MAX_MODELS).containsExactly("b", "c", "d", "e");
  }

  @Test
  void skipsAllButTheNewestImageDuringAPrediction() {
    finished("a");
    for (int length = 1; length <= 5; length++) {
      byte[] picture = new byte[length];
      models.tried().ask(new ModelQuestion.Picture(() -> picture));
    }
    assertThat(held.waiting()).isEqualTo(1);

    held.doAll();

    assertThat(api.requests).containsExactly("predict a 1", "predict a 5");
    assertThat(answer()).isInstanceOf(PredictionState.Predicted.class);
  }

  @Test
  void ignoresAPredictionForAClearedDrawing() {
    finished("a");
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    models.tried().ask(null);
    held.doAll();

    assertThat(answer()).isEqualTo(new PredictionState.NoQuestion());
  }

  @Test
  void repeatsThePredictionForANewCheckpoint() {
    finished();
    models.clusterChanged(
        snapshot(List.of(FakeModelApi.learning("live1", ModelType.CNN, 1, 500L))));
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    held.doAll();
    models.clusterChanged(
        snapshot(List.of(FakeModelApi.learning("live1", ModelType.CNN, 1, 500L))));
    held.doAll();
    assertThat(api.requests).hasSize(1);

    models.clusterChanged(
        snapshot(List.of(FakeModelApi.learning("live1", ModelType.CNN, 2, 1000L))));
    held.doAll();

    assertThat(api.requests).containsExactly("predict live1 3", "predict live1 3");
  }

  @Test
  void showsAFailureUntilTheNextImageSucceeds() {
    finished("a");
    api.down = true;
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    held.doAll();
    assertThat(answer())
        .isInstanceOfSatisfying(
            PredictionState.Failed.class,
            failed -> assertThat(failed.failure()).hasMessage("No master answers."));
    models.refresh();
    held.doAll();
    assertThat(models.listError().get()).isEqualTo("No master answers.");
    assertThat(models.rows()).hasSize(1);

    api.down = false;
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    models.refresh();
    held.doAll();

    assertThat(answer()).isInstanceOf(PredictionState.Predicted.class);
    assertThat(models.listError().get()).isNull();
  }

  @Test
  void deselectsADeletedModel() {
    finished("a", "b");
    api.models.remove(0);
    models.refresh();
    held.doAll();

    assertThat(asked()).containsExactly("b");
  }

  @Test
  void ignoresAListThatIsOlderThanADeletion() {
    finished("a", "b");
    ModelRow removed = models.rows().get(0);
    api.beforeListReturns =
        () -> {
          api.beforeListReturns = () -> {};
          api.models.remove(0);
          models.remove(removed, "Remove");
          held.doOne();
        };

    models.refresh();
    held.doAll();

    assertThat(models.rows()).extracting(ModelRow::runId).containsExactly("b");
  }

  @Test
  void labelsAndDeletesAndReportsFailures() {
    finished("a");
    ModelRow row = models.rows().get(0);

    models.label(row, "production", "Label");
    models.unlabel(row, "production", "Unlabel");
    held.doAll();
    api.down = true;
    models.remove(row, "Remove");
    held.doAll();

    assertThat(api.requests)
        .containsExactly("label a production", "unlabel a production", "remove a");
    assertThat(failures).containsExactly("Remove: No master answers.");
  }

  private void finished(String... runs) {
    for (String run : runs) {
      api.models.add(FakeModelApi.model(run, ModelType.MLP, 0.97));
    }
    models.refresh();
    held.doAll();
  }

  private List<String> asked() {
    return models.tried().models().stream().map(PredictionViewModel::runId).toList();
  }

  private PredictionState answer() {
    return models.tried().models().get(0).state().get();
  }

  @Test
  void comparesOnlyModelsThatTakeTheSameInputs() {
    api.models.add(FakeModelApi.model("digits", ModelType.CNN, 0.98));
    api.models.add(FakeModelApi.model("ship", ModelType.MLP, 0.8));
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    models.refresh();
    held.doAll();
    models.select(List.of("ship", "digits"));
    held.doAll();
    assertThat(models.tried().inputs().get().map(ModelDetails::items))
        .containsInstanceOf(PictureItems.class);
    assertThat(models.tried().runIds()).doesNotContain("ship");

    models.toggle("ship");
    held.doAll();
    models.tried().ask(new ModelQuestion.Item(ItemRequest.ofRow(Map.of("age", "22"))));
    held.doAll();

    assertThat(models.tried().inputs().get().map(ModelDetails::items))
        .containsInstanceOf(TableItems.class);
    assertThat(models.tried().runIds()).doesNotContain("digits");
    assertThat(api.requests).contains("predict ship {age=22}");
  }

  @Test
  void aModelWhoseInputsCannotBeLoadedIsNotAskedAboutPictures() {
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    api.detailsProblem = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    finished("ship");
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    held.doAll();
    PredictionViewModel ship = models.tried().models().get(0);

    assertThat(ship.details().get()).isEmpty();
    assertThat(api.requests).isEmpty();
    assertThat(ship.detailsFailure().get().orElseThrow().failure())
        .hasMessage("No master answers.");

    api.detailsProblem = null;
    ship.detailsFailure().get().orElseThrow().retry().run();
    held.doAll();

    assertThat(ship.detailsFailure().get()).isEmpty();
    assertThat(models.tried().inputs().get().map(ModelDetails::items))
        .containsInstanceOf(TableItems.class);
  }

  @Test
  void anotherModelDecidesWhileTheInputsOfTheLastOneCannotBeLoaded() {
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    finished("ship");
    api.detailsProblem = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    finished("digits");
    models.toggle("digits");
    held.doAll();

    assertThat(models.tried().leading().orElseThrow().runId()).isEqualTo("ship");
    assertThat(models.tried().inputs().get().map(ModelDetails::items))
        .containsInstanceOf(TableItems.class);
    assertThat(asked()).containsExactly("ship", "digits");
  }

  @Test
  void aModelOfAMasterThatCannotTellTakesPictures() {
    api.detailsProblem = new TrainyardException(ErrorCode.NOT_FOUND, "There is no such route.");
    finished("digits");
    models.tried().ask(new ModelQuestion.Picture(() -> new byte[3]));
    held.doAll();

    assertThat(api.requests).containsExactly("predict digits 3");
  }

  private static ClusterSnapshot snapshot(List<RunView> runs) {
    return new ClusterSnapshot(null, null, runs, DatasetNames.NONE, FakeModelApi.NOW);
  }
}
