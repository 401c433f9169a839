package io.trainyard.data.tags;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TagCellsTest {
  private static final int CASES = 2000;

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '`',
      value = {
        "red ; big;;red > red|big",
        "a, b; c|d > a, b|c|d",
        "['a', \"it's\", None] > a|it's",
        "['a' 'b c'] > a|b c",
        "('a',) > a",
        "{a,b} > a|b",
        "[3 17] > 3|17",
        "[3, 17] > 3|17",
        "[\"caf\\u00e9\"] > café",
        "(no genres listed) > (no genres listed)",
        "[old]|[new] > [old]|[new]",
        "[] > ``",
        "set() > ``",
        "NaN > ``"
      })
  void splitsACell(String cell, String joined) {
    assertThat(String.join("|", TagCells.parse(cell, ";"))).isEqualTo(joined);
  }

  @Test
  void anyTagsComeBackInEveryWriting() {
    Random random = new Random(51);
    for (int i = 0; i < CASES; i++) {
      String separator = List.of("|", ";", ",").get(i % 3);
      String letters = "ab ü類'\"\\()[]-" + ";,".replace(separator, "");
      List<String> tags =
          Stream.generate(() -> "t" + text(random, letters) + "g")
              .limit(random.nextInt(5))
              .toList();
      String spaced =
          tags.stream()
              .map(tag -> text(random, " \t\u00A0") + tag + text(random, " "))
              .collect(Collectors.joining(separator));
      List<String> different = tags.stream().distinct().toList();

      assertThat(TagCells.parse(spaced, separator)).as(spaced).isEqualTo(different);
      assertThat(TagCells.parse(Json.text(tags), separator)).isEqualTo(different);
    }
  }

  @Test
  void anyTextGivesTagsThatCanBeJoined() {
    Random random = new Random(52);
    for (int i = 0; i < CASES; i++) {
      String marks = "[]{}'\"\\u0,;| a";
      String cell = i % 2 == 0 ? text(random, marks) : "[" + text(random, marks) + "]";
      List<String> tags = TagCells.parse(cell, ",");

      assertThat(tags).as(cell).doesNotHaveDuplicates().noneMatch(String::isBlank);
      assertThat(TagCells.split(String.join("|", tags))).as(cell).isEqualTo(tags);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "red/big/red|big/big|old",
        "a, b/b, c/c, a",
        "1,2,3/2/3/1,3",
        "[1, 2]/[2]/[1]",
        "a;b/a/b"
      })
  void combinedWordsLookLikeTags(String cells) {
    assertThat(survey(cells).looksLikeTags()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Smith, John/Smith, Ann/Miller, John/Miller, Ann",
        "1/1,5/2/2,5/5",
        "1,000/2,000/1/2/1,002",
        "yes/no/yes, but late/no, never",
        "Paris, France/Lyon, France/Austin, TX, USA/Boston, USA",
        "cat/dog",
        "(0, 10]/(10, 20]/(20, 30]",
        "[0, 10]/[10, 20]/[20, 30]/[30, 40]"
      })
  void namesNumbersAndRangesDoNot(String cells) {
    assertThat(survey(cells).looksLikeTags()).isFalse();
  }

  @Test
  void theRarerMarkMayBeTheSeparator() {
    assertThat(survey("Smith, J; Doe, A/Doe, A; Fox, B/Smith, J/Doe, A").label().separator())
        .isEqualTo(";");
    assertThat(survey("a,b/b,c/a,x;y").label().separator()).isEqualTo(",");
  }

  private static TagSurvey survey(String cells) {
    return new TagSurvey("label", List.of(cells.split("/", -1)), null);
  }

  private static String text(Random random, String letters) {
    return random
        .ints(random.nextInt(8), 0, letters.length())
        .mapToObj(at -> letters.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  @Test
  void aCellOfASpreadsheetMayHaveALineForEachTag() {
    assertThat(TagCells.parse("a\r\nb", "|")).containsExactly("a", "b");
  }
}
