package io.trainyard.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineWrapperTest {
  @Test
  void breaksAfterPunctuationAndIndentsToTheLabel() {
    assertThat(new LineWrapper(45, 7).wrap("Time:  loading 1.2 s, training 35.0 s, saving 0.2 s"))
        .containsExactly("Time:  loading 1.2 s, training 35.0 s,", "       saving 0.2 s");
  }

  @Test
  void breaksBetweenWordsIfThePunctuationComesEarly() {
    assertThat(new LineWrapper(30, 0).wrap("QUEUED: waits for the dataset to be found"))
        .containsExactly("QUEUED: waits for the dataset", "to be found");
  }

  @Test
  void keepsACommandOnOneLine() {
    assertThat(new LineWrapper(25, 0).wrap("Stop it with `trainyard down --purge` later"))
        .containsExactly("Stop it with", "`trainyard down --purge`", "later");
  }

  @Test
  void aSingleBacktickStartsNoCommand() {
    assertThat(new LineWrapper(20, 0).wrap("it`s a note that is too long"))
        .containsExactly("it`s a note that is", "too long");
  }

  @Test
  void keepsALongIdWholeAndBesideItsLabel() {
    String id = "a".repeat(64);

    assertThat(new LineWrapper(40, 7).wrap("Model: " + id + " is stored"))
        .containsExactly("Model: " + id, "       is stored");
  }

  @Test
  void coloursTakeNoRoom() {
    String line = new Style(true).bold("12345 67890") + " 12345678";

    assertThat(new LineWrapper(20, 0).wrap(line)).containsExactly(line);
  }

  @Test
  void randomLinesKeepTheirWordsAndFit() {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      LineWrapper wrapper = new LineWrapper(random.nextInt(20, 100), random.nextInt(5));
      String text =
          Stream.generate(
                  () -> "x".repeat(random.nextInt(1, 14)) + (random.nextInt(4) == 0 ? "," : ""))
              .limit(random.nextInt(1, 40))
              .collect(Collectors.joining(" "));

      List<String> lines = wrapper.wrap(text);

      assertThat(lines).as(text).allMatch(line -> line.length() <= wrapper.columns());
      assertThat(lines.stream().map(String::strip).collect(Collectors.joining(" ")))
          .isEqualTo(text);
    }
  }
}
