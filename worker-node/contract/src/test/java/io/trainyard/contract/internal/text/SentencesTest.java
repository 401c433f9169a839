package io.trainyard.contract.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.team.Denial;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PropertyResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SentencesTest {
  private static final Sentences ENGLISH = Sentences.forWindow(Locale.ENGLISH);
  private static final Sentences GERMAN = Sentences.forWindow(Locale.GERMAN);

  /** Arguments that are English words, which the German text leaves out. */
  private static final Map<String, String> ENGLISH_ARGUMENT =
      Map.of(
          "note.CELL_UNREADABLE",
          "2",
          "reason.STOPPED_BY_SEARCH",
          "0",
          "reason.NO_TABLE",
          "1",
          "reason.INVALID_IDX_FILE",
          "2");

  @Test
  void bothLanguagesHaveTheSameKeys() throws IOException {
    assertThat(keys("_de")).containsExactlyInAnyOrderElementsOf(keys(""));
  }

  @Test
  void eachCodeHasATextAndEachTextACode() throws IOException {
    assertKeysAre("note.", ImportNote.values());
    assertKeysAre("finding.", FindingCode.values());
    assertKeysAre(
        "reason.",
        Stream.concat(
            Stream.concat(
                Stream.<Enum<?>[]>of(ReasonCode.values(), Denial.values())
                    .flatMap(Stream::of)
                    .map(Enum::name),
                Stream.of(ModelFeature.values()).map(ModelFeature::refusalCode)),
            Stream.of(
                    Stream.of(BoxRefusal.values()).map(BoxRefusal::code),
                    Stream.of(SettingNote.values()).map(SettingNote::code),
                    Stream.of(LayerFault.values()).map(LayerFault::code))
                .flatMap(codes -> codes)));
    assertKeysAre("error.", ErrorCode.values());
  }

  @Test
  void bothLanguagesShowTheSameArguments() throws IOException {
    for (String key : keys("")) {
      Set<String> english = new HashSet<>(arguments(ENGLISH, key));
      english.remove(ENGLISH_ARGUMENT.get(key));
      assertThat(arguments(GERMAN, key)).as(key).isEqualTo(english);
    }
  }

  @Test
  void eachTextIsFilledCompletely() throws IOException {
    for (String key : keys("")) {
      for (Sentences sentences : List.of(Sentences.PLAIN, ENGLISH, GERMAN)) {
        assertThat(sentences.get(key, 1, 2, 3, 4, 5, 6, 7))
            .as(key)
            .doesNotContain("{", "}", "<", "''");
      }
    }
  }

  @Test
  void onlyThePlainEnglishNamesOptions() {
    assertThat(Sentences.PLAIN.get("note.READ_AS_RECORDINGS"))
        .endsWith("over time (--as table treats each row alone).");
    assertThat(ENGLISH.get("note.READ_AS_RECORDINGS")).endsWith("over time.");
  }

  @Test
  void keepsTheReasonsThatClientsRecogniseByTheirText() {
    assertThat(Sentences.PLAIN.get("reason.NO_FREE_WORKER", 1, 1, 0))
        .startsWith(PlainRunReasons.QUEUED + " (");
    assertThat(Sentences.PLAIN.get("reason.SUCCEEDED")).isEqualTo(PlainRunReasons.SUCCEEDED);
    assertThat(Sentences.PLAIN.get("reason.CANCELLED")).isEqualTo(PlainRunReasons.CANCELLED);
  }

  @Test
  void keepsApostrophes() {
    assertThat(Sentences.PLAIN.get("note.FAULT_NO_CONVERTER", "it's"))
        .endsWith("on the master's computer: run `it's` there");
  }

  @Test
  void findsNoTextForAnUnknownCodeOrArgumentsOfAnotherType() {
    assertThat(ENGLISH.find("note.EMPTY_COLUMN", 3)).isPresent();
    assertThat(ENGLISH.find("note.EMPTY_COLUMN", "three")).isEmpty();
    assertThat(ENGLISH.find("note.FROM_THE_FUTURE")).isEmpty();
  }

  private static void assertKeysAre(String prefix, Enum<?>[] codes) throws IOException {
    assertKeysAre(prefix, Arrays.stream(codes).map(Enum::name));
  }

  private static void assertKeysAre(String prefix, Stream<String> codes) throws IOException {
    assertThat(keys(""))
        .filteredOn(key -> key.startsWith(prefix))
        .containsExactlyInAnyOrderElementsOf(codes.map(code -> prefix + code).toList());
  }

  private static Set<String> arguments(Sentences sentences, String key) {
    return Pattern.compile("\\{(\\d)")
        .matcher(sentences.template(key))
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }

  /** Of one file: a bundle would hide a missing German text behind the English one. */
  private static Set<String> keys(String language) throws IOException {
    try (InputStream file =
        Sentences.class.getResourceAsStream("sentences" + language + ".properties")) {
      return new PropertyResourceBundle(file).keySet();
    }
  }
}
