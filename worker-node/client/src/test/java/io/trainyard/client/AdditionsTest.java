package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdditionsTest {

  @TempDir Path folder;

  @Test
  void foldersLabelTheirFilesAndOtherFilesAreSkipped() throws IOException {
    write("more/cat/2026/1.jpg", "more/train/dog/2.wav", "more/cat/.3.jpg", "more/Thumbs.db");
    write("more/labels.csv", "bird/4.png", "5.png", "rows/2026/a.csv", "rows/README.txt");

    assertThat(found(List.of(), "more", "bird/.", "5.png", "rows", "more/cat/2026/1.jpg"))
        .containsExactly("1.jpg=cat", "2.wav=dog", "4.png=bird", "5.png=null", "a.csv=null");
  }

  @Test
  void withTheClassesOnlyAnInnerFolderMakesANewOne() throws IOException {
    write("new/1.jpg", "new/owl/2.jpg", "new/monday/cat/3.jpg", "cat/2026/4.txt", "logs/cat/5.csv");

    assertThat(found(List.of("cat", "dog"), "new", "cat", "logs"))
        .containsExactly("1.jpg=null", "3.jpg=cat", "2.jpg=owl", "4.txt=cat", "5.csv=cat");
  }

  @Test
  void theLetterCaseOfAFolderMakesNoNewClass() throws IOException {
    write("new/Cat/1.jpg", "new/DOG/2.jpg");

    assertThat(found(List.of("cat", "dog", "DOG"), "new"))
        .containsExactly("1.jpg=cat", "2.jpg=DOG");
  }

  @Test
  void voiceMemosAreItemsAndVideosAreNot() throws IOException {
    write("new/cat/1.qta", "new/cat/2.jpg");
    Files.writeString(folder.resolve("new/cat/3.mp4"), box("moov", track("soun")));
    Files.writeString(folder.resolve("new/cat/4.mp4"), box("moov", track("soun") + track("vide")));

    assertThat(found(List.of(), "new")).containsExactly("1.qta=cat", "2.jpg=cat", "3.mp4=cat");
    assertThat(FileToClassify.mayHaveRecordings(List.of(folder.resolve("new/cat/3.mp4")))).isTrue();
    assertThat(FileToClassify.mayHaveRecordings(List.of(folder.resolve("new/cat/4.mp4"))))
        .isFalse();
  }

  private static String track(String kind) {
    return box("trak", box("mdia", box("hdlr", "\0".repeat(8) + kind)));
  }

  private static String box(String type, String content) {
    return "\0\0\0" + (char) (8 + content.length()) + type + content;
  }

  @Test
  void aPathWithoutItemsIsRefused() throws IOException {
    write("empty/notes.pdf");

    assertThatThrownBy(() -> found(List.of(), "empty"))
        .hasMessageContaining("contains no pictures");
    assertThatThrownBy(() -> found(List.of(), "gone")).hasMessageContaining("gone");
  }

  private List<String> found(List<String> classes, String... given) {
    return Additions.of(Stream.of(given).map(folder::resolve).toList(), classes).stream()
        .map(file -> file.path().getFileName() + "=" + file.label())
        .toList();
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name);
    }
  }
}
