package io.trainyard.desktop.page.training.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayerEditorViewModelTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private final AtomicReference<Object> answer = new AtomicReference<>(SampleNetworks.plain());

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void theDefaultNetworkHasTheTimeThatTheFormShows() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());
    NetworkPreview plain = SampleNetworks.plain();
    answer.set(
        new NetworkPreview(ModelType.CNN, null, "", List.of(), plain.table(), 0, 0, 900, null));

    editor.type("dense 7");
    window.tasks().doAll();
    assertThat(editor.expectedTime()).hasValue(Duration.ofMinutes(15));

    editor.undo();
    window.tasks().doAll();
    assertThat(editor.expectedTime()).hasValue(Duration.ofSeconds(plain.expectedSeconds()));
    assertThat(editor.isEdited()).isFalse();
  }

  @Test
  void startsFromTheDefaultAndAppliesItAsNoOwnLayers() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());

    assertThat(editor.draft().text()).isEqualTo(SampleNetworks.PLAIN);
    assertThat(editor.canApply()).isTrue();
    assertThat(editor.canReset()).isFalse();
    assertThat(editor.result()).isEmpty();
  }

  @Test
  void resetsOwnLayersAndUndoesThat() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.of("lenet-5"));

    editor.reset();
    assertThat(editor.result()).isEmpty();
    editor.undo();
    assertThat(editor.result()).isEqualTo("lenet-5");
    editor.redo();
    assertThat(editor.result()).isEmpty();
  }

  @Test
  void theKeystrokesOfOneFieldAreOneStep() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());

    set(editor, 0, 1, 7);
    set(editor, 0, 0, 6);
    set(editor, 0, 0, 64);
    assertThat(editor.draft().text()).startsWith("conv 64 7x7, ");
    editor.undo();

    assertThat(editor.draft().text()).startsWith("conv 8 7x7, ");
  }

  @Test
  void dropsTheAnswerToEarlierLayers() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());
    editor.type("dense 1");
    editor.type("dense 12");
    editor.type("residual(conv 16 stride 2), globalavgpool");
    assertThat(window.tasks().waiting()).isOne();

    window.tasks().doOne();
    assertThat(editor.canApply()).isFalse();
    assertThat(editor.figuresOf(0)).isEmpty();

    answer.set(SampleNetworks.residual());
    window.tasks().doOne();
    assertThat(master.body(SampleNetworks.PATH)).contains("globalavgpool");
    assertThat(editor.figuresOf(0)).extracting(LayerView::parameters).containsExactly(0L, 64L);
    assertThat(editor.canApply()).isTrue();
  }

  @Test
  void marksTheLayerThatTheMasterRefusesAndKeepsTheFiguresAboveIt() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());
    answer.set(SampleNetworks.refused(LayerFault.NEEDS_PICTURE.at(4, "maxpool 2", "24")));

    editor.move(2, false);
    window.tasks().doAll();

    assertThat(editor.faultyRow()).isEqualTo(3);
    assertThat(editor.canApply()).isFalse();
    assertThat(editor.figuresOf(1)).hasSize(1);
    assertThat(editor.figuresOf(2)).isEmpty();
  }

  @Test
  void marksAValueThatIsOutOfRange() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());

    set(editor, 3, 0, 99_999);

    assertThat(editor.faultyRow()).isEqualTo(3);
    assertThat(editor.canApply()).isFalse();
  }

  @Test
  void anUnreadableTextKeepsTheRowsButCannotBeApplied() {
    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());

    editor.type("conv 8, rleu");
    assertThat(editor.textProblem()).isPresent();
    assertThat(editor.draft().text()).isEqualTo(SampleNetworks.PLAIN);
    assertThat(editor.canApply()).isFalse();

    editor.type("--layers \"conv 8 relu\"");
    window.tasks().doAll();
    assertThat(editor.canApply()).isTrue();
    assertThat(editor.result()).isEqualTo("conv 8, relu");
  }

  @Test
  void saysWhyTheMasterDescribesNothing() {
    answer.set(Problem.of(ErrorCode.DATASET_NOT_FOUND, "It is gone."));

    LayerEditorViewModel editor = open(ModelType.CNN, Optional.empty());

    assertThat(editor.problem()).map(Problem::detail).hasValue("It is gone.");
    assertThat(editor.canApply()).isFalse();
  }

  @Test
  void offersAnMlpNoLayersForPicturesOrTimeSteps() {
    LayerEditorViewModel editor = open(ModelType.MLP, Optional.empty());

    assertThat(editor.addable())
        .extracting(LayerSpec::text)
        .contains("dense 128", "batchnorm", "gelu", "residual(dense 128, relu, dense 128)")
        .noneMatch(text -> text.matches(".*(conv|pool|lstm).*"));
    assertThat(editor.presets()).isEmpty();
  }

  private static void set(LayerEditorViewModel editor, int row, int position, int number) {
    editor.set(row, LayerValue.of(editor.draft().rows().get(row).layer()).get(position), number);
  }

  private LayerEditorViewModel open(ModelType model, Optional<String> own) {
    master.onEach(SampleNetworks.PATH, answer::get);
    LayerEditorViewModel editor =
        new LayerEditorViewModel(
            window.context(new FakeConnection(master.client()), folder),
            model,
            layers -> TaskRequest.DEFAULTS.withAdditional(Map.of(LayerText.KEY, layers)),
            LayerText.AUTO,
            own);
    window.tasks().doAll();
    return editor;
  }
}
