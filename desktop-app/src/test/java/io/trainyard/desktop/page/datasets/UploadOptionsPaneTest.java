package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class UploadOptionsPaneTest {
  @TempDir Path folder;

  private final List<NewDataset> uploaded = new ArrayList<>();
  private UploadOptionsPane pane;

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void make() throws Exception {
    FxToolkit.registerPrimaryStage();
    pane = onWindow(() -> new UploadOptionsPane(new Translations(Language.ENGLISH), this::upload));
  }

  @Test
  void asksForANameOnlyForSeparateIdxFiles() throws Exception {
    Path downloads = Files.createDirectory(folder.resolve("Downloads"));
    List<Path> digits =
        List.of(
            file(downloads, "train-images-idx3-ubyte.gz"),
            file(downloads, "train-labels-idx1-ubyte.gz"));
    String suggestion =
        onWindow(() -> {
          pane.offer(digits);
          return name().getText();
        });
    assertThat(suggestion).isEqualTo("Downloads");
    assertThat(uploaded).isEmpty();

    onWindow(() -> {
      name().setText("kuzushiji");
      ((Button) node("#upload-named")).fire();
      pane.offer(List.of(file(downloads, "iris.csv")));
      return pane;
    });

    assertThat(uploaded).extracting(NewDataset::name).containsExactly("kuzushiji", "iris");
  }

  @Test
  void doesNotApplyAnUnusedNameToOtherFiles() throws Exception {
    List<Path> digits = List.of(file(folder, "images"), file(folder, "labels"));

    onWindow(() -> {
      pane.offer(digits);
      pane.offer(List.of(file(folder, "iris.csv")));
      return pane;
    });

    assertThat(uploaded).extracting(NewDataset::name).containsExactly("iris");
  }

  @Test
  void namesTheColumnOfTheSeriesWithoutAskingForRecordings() throws Exception {
    onWindow(() -> {
      ((TextField) node("#series-idColumn")).setText("store");
      ((TextField) node("#series-window")).setText("50");
      pane.offer(List.of(file(folder, "sales.csv")));
      return pane;
    });

    assertThat(uploaded.get(0).options().fields())
        .containsEntry("idColumn", "store")
        .doesNotContainKeys("as", "window");
  }

  @Test
  void addsATestSetToTheNextTableOnly() throws Exception {
    Path table = file(folder, "iris.csv");
    Path test = file(folder, "iris-test.csv");
    TestSetFileButton button =
        onWindow(() -> new TestSetFileButton(new Translations(Language.ENGLISH)));
    NewDataset.Content alone = DatasetFiles.of(List.of(table)).get(0).content();

    List<NewDataset.Content> both =
        onWindow(() -> {
          button.choose(test);
          return List.of(button.addTo(alone), button.addTo(alone));
        });

    assertThat(both).containsExactly(new NewDataset.Content.Table(table, Optional.of(test)), alone);
  }

  @Test
  void aSizeIsTypedAsWidthAndHeight() throws Exception {
    file(Files.createDirectories(folder.resolve("pets/cat")), "a.png");
    file(Files.createDirectories(folder.resolve("pets/dog")), "b.png");

    onWindow(() -> {
      ((TextField) node("#picture-size")).setText("64 x 48");
      pane.offer(List.of(folder.resolve("pets")));
      return pane;
    });

    assertThat(uploaded.get(0).options().rows()).isEqualTo(48);
    assertThat(uploaded.get(0).options().columns()).isEqualTo(64);
  }

  private void upload(List<Path> given) {
    DatasetFiles.of(given).stream().map(pane::applyTo).forEach(uploaded::add);
  }

  private TextField name() {
    return (TextField) node("#dataset-name");
  }

  private Node node(String selector) {
    return ((Parent) pane).lookup(selector);
  }

  private static Path file(Path folder, String name) throws IOException {
    return Files.createFile(folder.resolve(name));
  }

  private static <T> T onWindow(Callable<T> work) throws Exception {
    return WaitForAsyncUtils.asyncFx(work).get();
  }
}
