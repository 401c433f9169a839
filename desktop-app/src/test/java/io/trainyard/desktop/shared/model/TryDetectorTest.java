package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;
import javafx.scene.shape.Rectangle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TryDetectorTest {
  private static final Translations ENGLISH = new Translations(Language.ENGLISH);
  private static final PictureUse SIZE = new PictureUse(2000, 1000, false, false, null, null);
  private static final ModelRow DETECTOR =
      new ModelRow(
          "a",
          "a",
          ModelType.MLP,
          "dinov2-small",
          false,
          false,
          LabelKind.BOXES,
          "m",
          null,
          null,
          0,
          1,
          1,
          List.of());
  private static final PredictedObjects OBJECTS =
      new PredictedObjects(
          List.of(
              ObjectBox.of("fish", 0.9, new BoundingBox(0, 0, 1000, 1000)),
              ObjectBox.of("shark", 0.2, new BoundingBox(1500, 0, 2000, 500))),
          PredictedObjects.MIN_THRESHOLD,
          0.4);

  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final Detector api = new Detector();
  private PredictionViewModel model;
  private DetectionPane pane;

  private static final class Detector extends ModelApi {
    private int requests;

    Detector() {
      super(FakeConnection.NONE);
    }

    @Override
    ModelDetails details(String runId) {
      Preparation boxes =
          new PicturePreparation(
              PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("COCO"));
      return new ModelDetails(
          new ModelInputs(runId, List.of("fish", "shark"), List.of(14, 14, 3), boxes),
          List.of(),
          Map.of());
    }

    @Override
    Prediction detect(String runId, byte[] file) {
      requests++;
      return new Prediction(
          runId,
          null,
          ModelType.MLP,
          Prediction.Stage.FINAL,
          "b",
          1,
          1,
          List.of(),
          SIZE,
          1,
          true,
          null,
          null,
          null,
          null,
          null,
          OBJECTS);
    }

    @Override
    List<ItemPrediction> predictAll(String runId, List<Path> pictures) {
      return pictures.stream()
          .map(Path::toString)
          .map(name ->
              name.startsWith("broken")
                  ? ItemPrediction.ofClass(name, List.of(), null, "Damaged.")
                  : new ItemPrediction(
                      name,
                      List.of(),
                      SIZE,
                      null,
                      null,
                      null,
                      null,
                      null,
                      null,
                      OBJECTS.atThreshold(name.startsWith("empty") ? 1 : 0.1)))
          .toList();
    }
  }

  @BeforeEach
  void askAboutAPicture() throws Exception {
    WindowThread.start();
    model = new PredictionViewModel(DETECTOR, api, tasks.tasks());
    pane =
        WindowThread.get(() ->
            new DetectionPane(
                model, new PredictionCard(model, 0, ENGLISH, null), ENGLISH, true, () -> {}));
    boxesAfter(() -> {
      StyleSheets.apply(new Scene(pane, 900, 500), Theme.DARK);
      model.loadDetails(this::ask);
      tasks.doAll();
    });
  }

  @Test
  void startsAtTheThresholdOfTheModel() throws Exception {
    assertThat(boxesAfter(() -> {}))
        .singleElement()
        .matches(frame -> Math.abs(frame.getWidth() - frame.getHeight()) <= 1);
    assertThat(((Label) pane.lookup("#object-total")).getText()).isEqualTo("1 object");
  }

  @Test
  void theSliderRedrawsWithoutAskingAgain() throws Exception {
    assertThat(boxesAfter(() -> slider().setValue(20))).hasSize(2);
    assertThat(boxesAfter(((Hyperlink) pane.lookup("#reset-threshold"))::fire)).hasSize(1);
    assertThat(api.requests).isOne();
  }

  @Test
  void theNextPictureKeepsTheThresholdButNeverHasTheBoxesOfTheLast() throws Exception {
    boxesAfter(() -> slider().setValue(10));

    assertThat(boxesAfter(this::ask)).isEmpty();
    assertThat(boxesAfter(tasks::doAll)).hasSize(2);
  }

  @Test
  void savesALineForEachBoxAndForEachFileWithout() {
    ClassifiedFilesViewModel files = new ClassifiedFilesViewModel(api, tasks.tasks(), ENGLISH);
    files.start(DETECTOR, Stream.of("reef.jpg", "empty.jpg", "broken.jpg").map(Path::of).toList());
    tasks.doAll();

    assertThat(files.detected().keySet())
        .map(Path::toString)
        .containsExactly("empty.jpg", "reef.jpg");
    assertThat(files.csv().lines())
        .containsExactly(
            "file,prediction,probability,xmin,ymin,xmax,ymax",
            "broken.jpg,,,,,,",
            "empty.jpg,,,,,,",
            "reef.jpg,fish,0.9,0.0,0.0,1000.0,1000.0",
            "reef.jpg,shark,0.2,1500.0,0.0,2000.0,500.0");
  }

  private void ask() {
    Image picture = new WritableImage(20, 10);
    model.ask(new ModelQuestion.FileItem(() -> new byte[1], true, picture));
  }

  private Slider slider() {
    return (Slider) pane.lookup("#box-threshold");
  }

  private List<Rectangle> boxesAfter(Runnable action) throws Exception {
    return WindowThread.get(() -> {
      action.run();
      pane.applyCss();
      pane.layout();
      return pane.lookupAll(".box-frame").stream().map(Rectangle.class::cast).toList();
    });
  }
}
