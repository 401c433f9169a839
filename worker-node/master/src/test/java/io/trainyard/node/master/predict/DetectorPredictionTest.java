package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.data.kind.Item;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.Predictor;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses an untrained head behind a fake encoder. */
class DetectorPredictionTest {
  private final FakeEncoder encoder = new FakeEncoder();

  @AfterEach
  void stop() {
    encoder.thread.shutdownNow();
  }

  @Test
  void mapsBoxesFromThePaddedItemToThePicture() {
    // A square picture fills the middle half of the item.
    float[] outputs =
        ClassBox.toOutputs(
            List.of(
                new ClassBox(2, 0.875, new BoundingBox(0.5, 0.25, 0.875, 0.5)),
                new ClassBox(0, 0.75, new BoundingBox(0, 0, 0.125, 1)),
                new ClassBox(1, 0.25, new BoundingBox(0.25, 0, 0.5, 1))));
    PictureUse picture = new PictureUse(1000, 1000, false, false, null, null);

    PredictedObjects objects =
        DetectedObjects.of(SmallModel.detectorProvenance(), outputs, picture, null);

    assertThat(objects.boxes())
        .containsExactly(new ObjectBox("emu", 0.875, 500, 250, 1000, 500, null));
    assertThat(DetectedObjects.of(SmallModel.detectorProvenance(), outputs, picture, 0.25).text())
        .isEqualTo("1 dog, 1 emu");
  }

  @Test
  void answersFromTheThresholdOfTheRequest() throws IOException {
    Predictor detector = serviceOf(SmallModel.detector());

    PredictedObjects usual = detector.predict("run", photo()).objects();
    PredictedObjects all =
        Objects.requireNonNull(fromLowestThreshold(detector).predict("run", photo()).objects());

    assertThat(usual).isEqualTo(new PredictedObjects(List.of(), 0.4, 0.4));
    assertThat(all.boxes())
        .isNotEmpty()
        .allMatch(box -> box.xmin() >= 0 && box.xmax() <= 90 && box.ymax() <= 120);
  }

  @Test
  void showsItsLayersButNoFiltersOrSimilarPictures() throws IOException {
    Predictor detector = serviceOf(SmallModel.detector());

    assertThat(detector.activations("run", photo()).layers()).isNotEmpty();
    assertThat(detector.filters("run").layers()).isEmpty();
    assertThat(detector.nearest("run", photo()))
        .isEqualTo(new SimilarPictures("d".repeat(64), List.of()));
  }

  @Test
  void refusesWhatOnlyOtherModelsHave() throws IOException {
    Predictor detector = serviceOf(SmallModel.detector());

    assertThatThrownBy(() -> detector.explain("run", photo(), null, 1))
        .hasMessageContaining("no heat map");
    assertThatThrownBy(() -> detector.testItems("run", 0, 0))
        .hasMessageContaining("no confusion matrix");
  }

  @Test
  void aClassifierRefusesAThreshold() throws IOException {
    Predictor classifier = fromLowestThreshold(serviceOf(SmallModel.head()));

    assertThatThrownBy(() -> classifier.predict("run", photo()))
        .hasMessageContaining("Only a model that detects objects");
  }

  private static Predictor fromLowestThreshold(Predictor predictor) {
    return predictor.reading(
        new Predictor.RowOptions(
            false, DateOrder.AS_TRAINED, PredictedObjects.MIN_THRESHOLD, null));
  }

  private static Item photo() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BufferedImage white = new BufferedImage(90, 120, BufferedImage.TYPE_INT_RGB);
    IntStream.range(0, 90 * 120).forEach(i -> white.setRGB(i % 90, i / 90, 0xFFFFFF));
    ImageIO.write(white, "png", file);
    return Item.Picture.of(file.toByteArray(), PictureUse.Invert.AUTO, PictureUse.Fit.AUTO);
  }

  private Predictor serviceOf(byte[] file) {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario
        .running("run", owner)
        .then(new JournalEvent.Succeeded("run", 1, owner, SmallModel.result("model", file.length)));
    StoredModelLoader loader =
        new StoredModelLoader((id, out) -> {
          out.write(file);
          return true;
        });
    return new PredictionService(
        scenario::registry,
        loader,
        encoder.loaded,
        id -> {
          throw new AssertionError("asked for the dataset");
        },
        manifest -> Stream.empty(),
        Runnable::run,
        () -> 0);
  }
}
