package io.trainyard.window;

import io.trainyard.acceptance.RealWeights;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.window.FruitDrawings.Fruit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import javafx.scene.Parent;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes the manual's pictures of one computer, for docs/pictures/make. */
@Tag("long")
class EmbeddedDocsPictures {
  private static final List<Fruit> FRUITS = List.of(Fruit.values());

  @TempDir Path folder;

  private TestCluster cluster;
  private ControlCenterRobot window;

  @BeforeEach
  void open() throws TimeoutException {
    cluster = TestCluster.embedded(Map.of());
    window = ControlCenterRobot.open(cluster.home());
  }

  @AfterEach
  void close() throws TimeoutException {
    try {
      window.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void make() throws IOException {
    RealWeights.assume(cluster, Encoder.DINOV2_SMALL);
    DocsCamera.prepare(window);
    firstSteps();
    comparison();
    network();
    liveCharts();
    fruit();
    corrections();
    forecast();
  }

  private void firstSteps() throws IOException {
    take("first-start", "Drop a folder or a file");
    window.click("#example-table");
    window.click("#predict-price");
    take("confirm", "A number from", "Your model: ");
    window.click("#train");
    window.awaitVerdict();
    take("result", "RMSE");
    window.click("#run-try");
    take("try", "price: ");
  }

  private void comparison() throws IOException {
    cluster.succeed("train", "mlp", "--name", "calm");
    cluster.succeed("clone", "calm", "--set", "learning-rate=0.01", "--set", "name=bold");
    window.press(KeyCode.CONTROL, KeyCode.N);
    window.choose("#dataset", "mnist");
    take("training", "mnist", "28");
    layers();
    window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
    window.awaitTexts(List.of("calm", "bold"));
    window.clickNth("#runs-table .table-row-cell .check-box", 0);
    window.clickNth("#runs-table .table-row-cell .check-box", 1);
    window.clickText("Compare");
    take("compare", "Validation loss", "best at the end", "calm", "bold");
  }

  private void network() throws IOException {
    String layers = String.join(", ", Collections.nCopies(8, "dense 64, sigmoid"));
    cluster.succeed("train", "mlp", "--layers", layers, "--name", "sigmoid");
    window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
    window.click("#" + cluster.succeed("show", "last", "--json").json().path("runId").asText());
    window.awaitVerdict();
    window.click("#run-network");
    take("network", "The gradients vanish", "dense8");
  }

  private void layers() throws IOException {
    window.fire("#model-cnn .edit-layers");
    Parent editor = window.dialog("#layer-editor");
    MenuButton presets = window.on(() -> (MenuButton) editor.lookup("#layers-presets"));
    window.on(() -> {
      presets.getItems().stream()
          .filter(item -> item.getText().startsWith("ResNet-8"))
          .forEach(MenuItem::fire);
      return presets;
    });
    DocsCamera.take(window, "layers", editor, "64×7×7");
    window.on(() -> {
      editor.getScene().getWindow().hide();
      return editor;
    });
  }

  /** Two pictures lie in the wrong folder, and twelve more have no label. */
  private void fruit() throws IOException {
    FruitDrawings drawings = new FruitDrawings();
    for (int i = 0; i < 75; i++) {
      Fruit label = FRUITS.get(i % FRUITS.size());
      Fruit shown = i == 20 || i == 40 ? Fruit.APPLE : label;
      drawings.write(folder.resolve("fruit").resolve(label.label()), shown);
    }
    for (int i = 0; i < 12; i++) {
      drawings.write(folder.resolve("more"), FRUITS.get(i % FRUITS.size()));
    }
    window.drop(".top-bar", folder.resolve("fruit"));
    window.awaitTexts(List.of("Your model: ", "cherry"));
    window.click("#train");
    window.awaitVerdict();
    window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
    take("data", "IMG_");
    window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
    window.click("#" + cluster.succeed("show", "last", "--json").json().path("runId").asText());
    window.awaitVerdict();
  }

  private void corrections() throws IOException {
    window.click("#result-mistakes");
    window.click(".item-grid .accept");
    window.awaitTexts(List.of("1 label corrected"));
    window.click(".items-all");
    window.press(KeyCode.ENTER);
    take("correct", "labels corrected");
    window.drop(".verdict-card", folder.resolve("more"));
    take("propose", "12 items need a label");
  }

  private void forecast() throws IOException {
    Random random = new Random(1);
    StringBuilder sales = new StringBuilder("date,sales\n");
    for (int day = 0; day < 400; day++) {
      double week = 200 * Math.sin(2 * Math.PI * day / 7);
      long sold = Math.round(700 + 0.4 * day + week + 30 * random.nextGaussian());
      sales.append(LocalDate.of(2025, 9, 1).plusDays(day)).append(',').append(sold).append('\n');
    }
    Path file = Files.writeString(folder.resolve("sales.csv"), sales);
    cluster.succeed("train", file.toString(), "--horizon", "14", "--encoder", "none");
    window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
    window.click("#" + cluster.succeed("show", "last", "--json").json().path("runId").asText());
    window.awaitVerdict();
    take("forecast", "Backtests");
  }

  private void liveCharts() throws IOException {
    cluster.succeed("train", "cnn", "--epochs", "14", "--gradient", "exact", "--detach");
    window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
    window.click(".card.pickable");
    take("run", "Training loss", "4 of 14");
    cluster.succeed("cancel", "last");
  }

  private void take(String name, String... texts) throws IOException {
    DocsCamera.take(window, name, texts);
  }
}
