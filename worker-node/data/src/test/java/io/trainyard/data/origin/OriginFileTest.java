package io.trainyard.data.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.item.CorruptChunkException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginFileTest {
  private static final String CHARACTERS = "ab 7,\"\\\\é中";

  @Test
  void returnsAnyOriginsAcrossPages(@TempDir Path folder) throws IOException {
    Random random = new Random(1);
    List<ItemOrigin> origins = new ArrayList<>();
    try (OriginFile file = new OriginFile(folder)) {
      for (int i = 0; i < 400; i++) {
        List<String> cells =
            Stream.generate(() -> text(random)).limit(random.nextInt(101)).toList();
        origins.add(new ItemOrigin(text(random), random.nextInt(1000), cells));
        var _ = file.add(origins.get(i));
      }
      file.finish();

      List<ItemOrigin> read = new ArrayList<>();
      for (int number = 0; number < file.pages(); number++) {
        OriginPage page = file.page(number);
        IntStream.range(0, page.items()).mapToObj(page::get).forEach(read::add);
      }
      assertThat(file.pages()).isGreaterThan(1);
      assertThat(read).isEqualTo(origins);
      assertThat(file.get(399)).isEqualTo(origins.get(399));
    }
    assertThat(folder).isEmptyDirectory();
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(200), 0, CHARACTERS.length())
        .forEach(i -> text.append(CHARACTERS.charAt(i)));
    return text.toString();
  }

  @Test
  void cutsLongCellsBetweenCharactersAndKeepsThemOnOneLine() {
    ItemOrigin origin = new ItemOrigin("", 3, List.of("a\tb\nc", "x".repeat(199) + "😀😀"));

    assertThat(ItemOrigin.parse(origin.toLine()).cells())
        .containsExactly("a b c", "x".repeat(199) + "…");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a.png", "a.png\t-1", "a.png\t99999999999999999999"})
  void refusesOtherLines(String line) {
    assertThatThrownBy(() -> ItemOrigin.parse(line)).isInstanceOf(CorruptChunkException.class);
  }
}
