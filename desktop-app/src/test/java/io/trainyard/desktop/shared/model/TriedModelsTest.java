package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.kind.picture.PictureItems;
import io.trainyard.desktop.kind.table.TableItems;
import io.trainyard.desktop.task.ManualTaskExecutor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TriedModelsTest {
  private final FakeModelApi api = new FakeModelApi();
  private final ManualTaskExecutor held = new ManualTaskExecutor();

  private final TriedModels tried = new TriedModels(api, held.tasks());

  @Test
  void replacesTheFirstModelWhenTooManyAreSelected() {
    finished("a", "b", "c", "d", "e");

    assertThat(asked()).hasSize(TriedModels.MAX_MODELS).containsExactly("b", "c", "d", "e");
  }

  @Test
  void skipsAllButTheNewestImageDuringAPrediction() {
    finished("a");
    for (int length = 1; length <= 5; length++) {
      byte[] picture = new byte[length];
      tried.ask(new ModelQuestion.FileItem(() -> picture, false, null));
    }
    assertThat(held.waiting()).isEqualTo(1);

    held.doAll();

    assertThat(api.requests).containsExactly("predict a 1", "predict a 5");
    assertThat(answer()).isInstanceOf(PredictionState.Predicted.class);
  }

  @Test
  void ignoresAPredictionForAClearedDrawing() {
    finished("a");
    tried.ask(new ModelQuestion.FileItem(() -> new byte[3], false, null));
    tried.ask(null);
    held.doAll();

    assertThat(answer()).isEqualTo(new PredictionState.NoQuestion());
  }

  @Test
  void repeatsThePredictionForANewCheckpoint() {
    finished();
    learning(1, 500);
    tried.ask(new ModelQuestion.FileItem(() -> new byte[3], false, null));
    held.doAll();
    learning(1, 500);
    held.doAll();
    assertThat(api.requests).hasSize(1);

    learning(2, 1000);
    held.doAll();

    assertThat(api.requests).containsExactly("predict live1 3", "predict live1 3");
  }

  @Test
  void showsAFailureUntilTheNextImageSucceeds() {
    finished("a");
    api.down = true;
    tried.ask(new ModelQuestion.FileItem(() -> new byte[3], false, null));
    held.doAll();
    assertThat(answer())
        .isInstanceOfSatisfying(
            PredictionState.Failed.class,
            failed -> assertThat(failed.failure()).hasMessage("No master answers."));
    held.doAll();

    api.down = false;
    tried.ask(new ModelQuestion.FileItem(() -> new byte[3], false, null));
    held.doAll();

    assertThat(answer()).isInstanceOf(PredictionState.Predicted.class);
  }

  private void finished(String... runs) {
    tried.show(
        Stream.of(runs)
            .map(run -> ModelRow.finished(FakeModelApi.model(run, ModelType.MLP, 0.97)))
            .toList());
    held.doAll();
  }

  private void learning(int epoch, long iteration) {
    tried.show(
        ModelRow.of(FakeModelApi.learning("live1", ModelType.CNN, epoch, iteration)).stream()
            .toList());
    held.doAll();
  }

  private List<String> asked() {
    return tried.models().stream().map(PredictionViewModel::runId).toList();
  }

  private PredictionState answer() {
    return tried.models().get(0).state().get();
  }

  @Test
  void comparesOnlyModelsThatTakeTheSameInputs() {
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    held.doAll();
    finished("ship", "digits");
    held.doAll();
    assertThat(tried.inputs().get().map(ModelDetails::items))
        .containsInstanceOf(PictureItems.class);
    assertThat(tried.models()).extracting(PredictionViewModel::runId).doesNotContain("ship");

    finished("digits", "ship");
    held.doAll();
    tried.ask(new ModelQuestion.Item(ItemRequest.ofRow(Map.of("age", "22"))));
    held.doAll();

    assertThat(tried.inputs().get().map(ModelDetails::items)).containsInstanceOf(TableItems.class);
    assertThat(tried.models()).extracting(PredictionViewModel::runId).doesNotContain("digits");
    assertThat(api.requests).contains("predict ship {age=22}");
  }

  @Test
  void aModelWhoseInputsCannotBeLoadedIsNotAskedAboutPictures() {
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    api.detailsProblem = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    finished("ship");
    tried.ask(new ModelQuestion.FileItem(() -> new byte[3], false, null));
    held.doAll();
    PredictionViewModel ship = tried.models().get(0);

    assertThat(ship.details().get()).isEmpty();
    assertThat(api.requests).isEmpty();
    assertThat(ship.detailsFailure().get().orElseThrow().failure())
        .hasMessage("No master answers.");

    api.detailsProblem = null;
    ship.detailsFailure().get().orElseThrow().retry().run();
    held.doAll();

    assertThat(ship.detailsFailure().get()).isEmpty();
    assertThat(tried.inputs().get().map(ModelDetails::items)).containsInstanceOf(TableItems.class);
  }

  @Test
  void anotherModelDecidesWhileTheInputsOfTheLastOneCannotBeLoaded() {
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    finished("ship");
    api.detailsProblem = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    finished("ship", "digits");
    held.doAll();

    assertThat(tried.leading().orElseThrow().runId()).isEqualTo("ship");
    assertThat(tried.inputs().get().map(ModelDetails::items)).containsInstanceOf(TableItems.class);
    assertThat(asked()).containsExactly("ship", "digits");
  }
}
