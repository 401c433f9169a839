package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.archive.ArchivePath;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileNameClassesTest {

  @ParameterizedTest
  @CsvSource({
    "cat.1.jpg, cat",
    "cat_001.png, cat",
    "cat (12).JPG, cat",
    "cat12.webp, cat",
    "american_pit_bull_12.jpg, american_pit_bull",
    "7_0123.png, 7",
    "20240501_101112.jpg, ",
    "12.jpg, ",
    "cat.jpg, "
  })
  void findsTheClassBeforeTheNumber(String file, String expected) {
    assertThat(
            new FileNameClasses(FileKind.PICTURES, FileNameClasses.NUMBERED)
                .classOf(ArchivePath.parse(file))
                .orElse(null))
        .isEqualTo(expected);
  }

  @Test
  void groupsOfNamesAreClasses() {
    assertThat(areClasses(i -> (i % 2 == 0 ? "cat" : "dog") + "." + i + ".jpg")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"IMG_%d", "%d", "cat.%d", "name"})
  void otherNamesAreNot(String pattern) {
    assertThat(areClasses(i -> pattern.formatted(i) + ".jpg")).isFalse();
  }

  @Test
  void namesOfCamerasAreNotClasses() {
    assertThat(areClasses(i -> List.of("IMG_", "DSC_").get(i % 2) + i + ".jpg")).isFalse();
  }

  private static boolean areClasses(IntFunction<String> name) {
    FileNameClasses classes = new FileNameClasses(FileKind.PICTURES, FileNameClasses.NUMBERED);
    IntStream.range(0, 20).mapToObj(name).map(ArchivePath::parse).forEach(classes::add);
    return classes.areClasses();
  }
}
