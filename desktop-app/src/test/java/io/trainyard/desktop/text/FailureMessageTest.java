package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.NothingChangedException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FailureMessageTest {
  private static final Translations ENGLISH = new Translations(Language.ENGLISH);
  private static final Translations GERMAN = new Translations(Language.GERMAN);

  @Test
  void explainsAnErrorWithoutACodedReasonByItsEnglishDetail() {
    TrainyardException taken = new TrainyardException(ErrorCode.NAME_TAKEN, "Choose another.");

    assertThat(FailureMessage.of(ENGLISH, taken).happened()).isEqualTo("Choose another.");
    assertThat(FailureMessage.of(GERMAN, taken).happened())
        .isEqualTo("Der Name ist schon vergeben. Einzelheiten auf Englisch: Choose another.");
  }

  @Test
  void saysOnceThatNothingHasChanged() {
    FailureMessage message =
        FailureMessage.of(ENGLISH, new NothingChangedException("a.zip is damaged.", null));

    assertThat(message.happened()).isEqualTo("a.zip is damaged.");
    assertThat(message.means()).startsWith("Nothing has changed.");
  }

  @Test
  void wordsACodedReasonInTheLanguageOfTheWindow() {
    assertThat(happened(ENGLISH, ReasonCode.UNKNOWN_DATASET, "iris"))
        .isEqualTo("There is no dataset iris.");
    assertThat(happened(GERMAN, ReasonCode.UNKNOWN_DATASET, "iris"))
        .isEqualTo("Den Datensatz iris gibt es nicht.");
  }

  @Test
  void namesAHyperparameterAndItsAllowedValues() {
    assertThat(happened(GERMAN, ReasonCode.SETTING_NOT_ALLOWED, "learningRate"))
        .isEqualTo("Lernrate: Geben Sie eine Zahl über 0 und höchstens 10 ein.");
    assertThat(happened(GERMAN, ReasonCode.SETTING_RANGE_REVERSED, "dropout", "0.5", "0.2"))
        .contains("„Dropout“")
        .endsWith("nicht von 0.5 bis 0.2.");
  }

  @Test
  void wordsWhyItemsOfAFileAreInvalid() {
    String why = "has 3 cells instead of 4, like 2 other lines";

    assertThat(happened(GERMAN, ReasonCode.FAULTY_ITEMS, 12, 20, "iris.csv:7", why))
        .isEqualTo(
            "12 von 20 Elementen sind ungültig. Das erste: iris.csv:7 hat 3 Zellen statt 4 (ebenso"
                + " 2 weitere Zeilen).");
    assertThat(happened(GERMAN, ReasonCode.INVALID_PICTURE, "is empty"))
        .isEqualTo("Die Datei ist leer.");
  }

  @Test
  void usesTheDetailOfAReasonFromANewerNode() {
    Problem problem =
        Problem.of(ErrorCode.IN_USE, "It is busy.")
            .withReason(new CodedReason("FROM_THE_FUTURE", List.of()));

    assertThat(FailureMessage.happened(ENGLISH, problem)).isEqualTo("It is busy.");
    assertThat(FailureMessage.happened(GERMAN, problem)).endsWith(": It is busy.");
  }

  @ParameterizedTest
  @EnumSource
  void everyErrorHasAGermanText(ErrorCode code) {
    assertThat(FailureMessage.of(GERMAN, new TrainyardException(code, "So.")).happened())
        .doesNotContain("failure.")
        .doesNotContain(code.title());
  }

  private static String happened(Translations texts, ReasonCode reason, Object... values) {
    TrainyardException failure = new TrainyardException(ErrorCode.INVALID_REQUEST, "So.");
    return FailureMessage.of(texts, failure.withReason(reason, values)).happened();
  }
}
