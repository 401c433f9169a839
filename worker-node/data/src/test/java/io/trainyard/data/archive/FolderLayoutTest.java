package io.trainyard.data.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderLayoutTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "a folder for each class | cat/1 dog/1 | training:cat training:dog",
        "wrapping folders | set/data/cat/1 set/data/dog/1 | training:cat training:dog",
        "dates below the classes | cat/2024/05/1 cat/2 dog/2023/1"
            + " | training:cat training:cat training:dog",
        "three splits | s/train/cat/1 s/train/dog/1 s/valid/cat/2 s/test/dog/3"
            + " | training:cat training:dog validation:cat test:dog",
        "other names of splits | Training_Set/cat/1 Training_Set/dog/1 val2017/cat/2 TEST/dog/3"
            + " | training:cat training:dog validation:cat test:dog",
        "training and test only | train/cat/1 train/dog/1 test/cat/2"
            + " | training:cat training:dog test:cat",
        "a folder for training and validation | train_val/cat/1 train_val/dog/1 test/cat/2"
            + " | training:cat training:dog test:cat",
        "a test folder beside the classes | cat/1 dog/1 test/cat/2 test/dog/2"
            + " | training:cat training:dog test:cat test:dog",
        "splits with wrapping folders | a/seg_train/seg_train/sea/1 a/seg_train/seg_train/ice/1"
            + " a/seg_test/seg_test/sea/2 a/seg_test/seg_test/ice/2 a/seg_pred/seg_pred/3"
            + " | training:sea training:ice test:sea test:ice training:-",
        "splits in each class | cat/train/1 cat/test/2 dog/train/1 dog/val/2 dog/test/3"
            + " | training:cat test:cat training:dog validation:dog test:dog",
        "a class called train | vehicles/car/1 vehicles/train/1 | training:car training:train",
        "classes called train and test | car/1 train/1 test/1"
            + " | training:car training:train training:test",
        "a dated class called train | car/2024/1 car/2023/1 train/2024/1"
            + " | training:car training:car training:train",
        "classes that begin alike | train_station/1 train_track/1"
            + " | training:train_station training:train_track",
        "a stray picture | cat/1 dog/1 cover | training:cat training:dog training:-",
        "one flat folder | flat/1 flat/2 | training:- training:-",
        "two flat splits | train/1 test/2 | training:- test:-"
      })
  void findsSplitsAndClasses(String name, String paths, String places) {
    assertThat(places(List.of(), paths)).isEqualTo(places);
  }

  @Test
  void testPicturesMayHaveOneOfTheKnownClasses() {
    assertThat(places(List.of("cat", "dog"), "cat/1 cat/2")).isEqualTo("training:cat training:cat");
    assertThat(places(List.of("cat", "dog"), "x/cat/2023/1 x/cat/2024/2"))
        .isEqualTo("training:cat training:cat");
  }

  @Test
  void namesTooManyFolders() {
    String paths =
        IntStream.range(0, 1001).mapToObj(i -> i + "/x").collect(Collectors.joining(" "));

    assertThatThrownBy(() -> places(List.of(), paths))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining("1001 folders");
  }

  private static String places(List<String> knownClasses, String paths) {
    List<ArchivePath> pictures = Stream.of(paths.split(" ")).map(ArchivePath::parse).toList();
    FolderLayout layout = new FolderLayout(knownClasses);
    pictures.forEach(layout::add);
    layout.interpret();
    return pictures.stream()
        .map(layout::find)
        .map(place ->
            (place.split() + ":").toLowerCase(java.util.Locale.ROOT)
                + place.className().orElse("-"))
        .collect(Collectors.joining(" "));
  }
}
