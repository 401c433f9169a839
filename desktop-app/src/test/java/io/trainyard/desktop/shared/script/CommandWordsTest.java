package io.trainyard.desktop.shared.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandWordsTest {
  @Test
  void onlyQuotesAreSpecial() {
    assertThat(CommandWords.split(" python  C:\\a\\b.py --x=\"1 2\" '' $HOME * 'open end"))
        .containsExactly("python", "C:\\a\\b.py", "--x=1 2", "", "$HOME", "*", "open end");
  }

  @Test
  void anyWordsSurviveTheLine() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      List<String> words = Stream.generate(() -> word(random)).limit(random.nextInt(4)).toList();

      assertThat(CommandWords.split(CommandWords.join(words))).isEqualTo(words);
    }
  }

  private static String word(Random random) {
    return random
        .ints(random.nextInt(6), 0, 7)
        .mapToObj(i -> "a \"'\\\tü".substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
