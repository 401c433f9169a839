package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.FileToClassify;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassifiedFilesViewModelTest {
  @TempDir Path folder;

  private final FakeModelApi api = new FakeModelApi();
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final ClassifiedFilesViewModel pictures =
      new ClassifiedFilesViewModel(api, tasks.tasks(), new Translations(Language.ENGLISH));
  private final ModelRow model = ModelRow.finished(FakeModelApi.model("pets", ModelType.CNN, 0.9));

  private void create(String... names) throws IOException {
    for (String name : names) {
      Path file = folder.resolve(name);
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }
  }

  private List<Path> found() {
    return FileToClassify.of(List.of(folder)).stream().map(FileToClassify::path).toList();
  }

  private List<String> names() {
    return pictures.pictures().stream().map(picture -> "" + picture.file().getFileName()).toList();
  }

  @Test
  void showsTheLeastCertainFirst() throws IOException {
    create("a90.png", "deep/er/b55.JPG", "c70.webp", "notes.txt", "._a90.png");

    pictures.start(model, found());
    assertThat(pictures.running().get()).isTrue();
    tasks.doAll();

    assertThat(names()).containsExactly("b55.JPG", "c70.webp", "a90.png");
    assertThat(pictures.running().get()).isFalse();
    assertThat(pictures.progress().get()).isEqualTo(1);
  }

  @Test
  void aCancelledClassificationAddsNothing() throws IOException {
    create("a90.png");
    pictures.start(model, found());

    pictures.cancel();
    tasks.doAll();

    assertThat(names()).isEmpty();
    assertThat(pictures.running().get()).isFalse();
  }

  @Test
  void savesTheAnswersInTheOrderOfTheFilesAndWithoutFormulas() {
    pictures.start(model, List.of(Path.of("b55.png"), Path.of("=a90.png")));
    tasks.doAll();

    assertThat(pictures.csv().lines())
        .containsExactly(
            "file,prediction,probability,unfamiliar,probability_cat,probability_dog",
            "'=a90.png,cat,0.9,,0.9,0.1",
            "b55.png,cat,0.55,,0.55,0.45");
  }

  @Test
  void namesTheCommandForAConverterOnce() {
    pictures.start(model, List.of(Path.of("a90.png"), Path.of("b.heic"), Path.of("c.heic")));
    tasks.doAll();

    assertThat(pictures.error().get()).startsWith("c.heic is a HEIC").contains("“get it”");
    assertThat(pictures.pictures())
        .extracting(ClassifiedFile::error)
        .containsExactly(null, "needs a converter", "needs a converter");
  }

  @Test
  void showsWhyTheClusterDoesNotAnswer() throws IOException {
    create("a90.png");
    api.down = true;

    pictures.start(model, found());
    tasks.doAll();

    assertThat(pictures.error().get()).isEqualTo("No master answers.");
  }

  @Test
  void aPictureWithoutTagsIsNotGivenTheLikeliest() {
    pictures.start(model, List.of(Path.of("untagged.png")));
    tasks.doAll();

    assertThat(pictures.pictures().get(0).labels()).isEmpty();
    assertThat(pictures.csv().lines())
        .containsExactly(
            "file,probability_sea,probability_sun,prediction,probability,unfamiliar",
            "untagged.png,0.1,0.2,,0.72,");
  }
}
