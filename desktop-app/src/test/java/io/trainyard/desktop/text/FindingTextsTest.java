package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The window gives each figure of a finding the meaning that it has in the master's sentence, which
 * {@code FindingsTest} compares with real trainings.
 */
class FindingTextsTest {
  private static final String OF_SCRIPTS = "SCRIPT_.*";

  private record Example(List<Object> values, String german) {}

  @ParameterizedTest
  @EnumSource(names = OF_SCRIPTS, mode = EnumSource.Mode.MATCH_NONE)
  void theEnglishTextSaysOnlyWhatTheMasterSays(FindingCode code) {
    Finding finding = finding(code);

    String shown = text(Language.ENGLISH, finding).replaceAll("[“”]", "\"");

    // A button takes the place of some words.
    assertThat(List.of(shown.split("\\. ", -1)))
        .allSatisfy(sentence -> assertThat(finding.text()).containsIgnoringCase(sentence));
  }

  @ParameterizedTest
  @EnumSource(names = OF_SCRIPTS, mode = EnumSource.Mode.MATCH_NONE)
  void theGermanTextHasEachFigureInItsPlace(FindingCode code) {
    assertThat(text(Language.GERMAN, finding(code)))
        .contains(example(code).german())
        .doesNotContain("{");
  }

  @ParameterizedTest
  @EnumSource(names = OF_SCRIPTS, mode = EnumSource.Mode.MATCH_ALL)
  void theFindingOfAScriptHasAGermanText(FindingCode code) {
    Finding finding =
        new Finding(code.name(), List.of(1, 1, 1, 1, 1, 1, 1), "Stored.", Remedy.none());

    assertThat(text(Language.GERMAN, finding))
        .isNotIn("Stored.", text(Language.ENGLISH, finding))
        .doesNotContain("{");
  }

  @Test
  void aFindingWithTheFewerValuesOfAnOlderVersionKeepsItsStoredText() {
    Finding old =
        new Finding("LEARNING_RATE_TOO_HIGH", List.of(0.2, 0.001), "Stored.", Remedy.none());

    assertThat(text(Language.GERMAN, old)).isEqualTo("Stored.");
  }

  private static Example example(FindingCode code) {
    return switch (code) {
      case LEARNING_RATE_TOO_HIGH ->
          of(
              "Iteration 3 lag die Update-Quote der Schicht dense1 mit 0,045 über dem üblichen Bereich. Der Trainingsverlust beträgt 98 % des Verlusts beim Raten. Verwenden Sie die Lernrate 0,0005.",
              0.2, 0.0005, "dense1", 4.5, 98, 3, 0.045);
      case LEARNING_RATE_TOO_LOW ->
          of(
              "Iteration 3 lag die Update-Quote der Schicht dense1 mit 4,0E-5 unter dem üblichen",
              2e-5,
              0.001,
              "dense1",
              25_000,
              97,
              3,
              4e-5);
      case DEAD_UNITS ->
          of("Iteration 7 waren in der Schicht relu2 94 % der Einheiten tot", "relu2", 94, 1, 7);
      case BATCH_TOO_SMALL -> of("Batchgröße 2 ist zu klein", 2);
      case EXTREME_SETTING -> of("Das Drehen mit 180 Grad ist extrem", 2, 180.0);
      case MIRRORING_HARMS -> of("von „left“ aus wie die von „right“", 1, "left", "right");
      case VANISHING_GRADIENTS ->
          of(
              "Iteration 1.200 waren sie in der Schicht dense1 4.000-mal kleiner als in der Schicht output",
              "dense1",
              "output",
              4000,
              0,
              1200);
      case QUICK_RUN -> of("mit 4 der üblichen 20 Epochen", 4, 20);
      case VALIDATION_LOSS_RISES ->
          of(
              "nur 8 % des Verlusts beim Raten, sein Validierungsverlust ist aber seit Epoche 4 auf 135 %",
              4, 135, 8);
      case ENDS_TOO_EARLY ->
          of("Epoche 4 von 5 senkte den Validierungsverlust noch um 12 %", 4, 5, 12);
      case WORSE_THAN_GUESSING -> of("seine Genauigkeit 38 %, beim Raten 45 %", 600, 38.0, 45.0, 0);
      case NO_BETTER_THAN_GUESSING -> of("ob die Labels stimmen", 400);
      case PRETRAINED_WOULD_HELP ->
          of(
              "noch 42 % des Fehlers der Baseline. Der vortrainierte Encoder resnet18",
              42, "resnet18");
      case TOO_FEW_EPOCHS ->
          of("letzten 5 von 20 Epochen sank sein Validierungsverlust um 12 %", 20, 5, 12);
      case NO_BETTER_EPOCH -> of("Keine neue Epoche war besser");
      case TOO_FEW_ITERATIONS -> of("Seine 3 Epochen hatten nur 39 Iterationen", 3, 39);
      case RARE_CLASS_MISSED ->
          of("nur 48 der 120 Elemente der seltenen Klasse „left“", "left", 120, 48);
      case FINE_TUNING_WOULD_HELP -> of("Mit 2.000 Elementen", 2000);
      case FINE_TUNING_HELPED ->
          of(
              "dieses feinabgestimmte Modell 80,7 % und mit dem unveränderten Encoder 75,5 %.",
              600, 80.7, 75.5, 0, 1);
      case FINE_TUNING_NO_BETTER ->
          of(
              "Fehler für dieses Modell 0,42 und für das verworfene feinabgestimmte 1.200.",
              600,
              1200.0,
              0.42,
              2,
              0);
      case FINE_TUNING_UNPROVEN -> of("Die 18 verglichenen", 18);
      case TEXTS_CUT -> of("40 von 1.200 Texten auf ihre ersten 256 Tokens", 40, 1200, 256);
      case SUMS_FALL_SHORT -> of("um 50 % zu niedrig", 50);
      case THRESHOLD_WOULD_HELP ->
          of("nur 9 der 128 Elemente der seltenen Klasse „1“", "1", 128, 9, 0.045);
      case OVERFITTING -> of("ist 99 % bei den Trainingsdaten, aber nur 74 %", 99, 74);
      case OVERFITTING_NUMBERS -> of("0,42 bei den Trainingsdaten, aber 1.200 bei", 0.42, 1200.0);
      case CLASSES_CONFUSED -> of("„cat“ und „dog“ werden in 9 der 14 Fehler", "cat", "dog", 9, 14);
      case MORE_DATA_WOULD_HELP ->
          of(
              "Mit allen 200 Elementen ist der Fehler eines Nächste-Nachbarn-Modells um 17 % kleiner",
              200, 17);
      case LABEL_GIVEN_AWAY -> of("folgt aus a, b.", "a, b", "--column a=left-out");
      case OVERFITTING_TAGS -> of("im Mittel 99 % bei den Trainingsdaten, aber nur 74 %", 99, 74);
      case RESOLUTION_TOO_LOW -> of("Bei der Auflösung 448", 448, 20, 75, 1260);
      case OBJECTS_TOO_SMALL ->
          of(
              "31 % der 40 Objekte, die in den skalierten Bildern kleiner als 28 x 28 Pixel sind, aber 88 % der größeren. Fügen Sie den Datensatz mit der Größe 588x588",
              40, 28, 31, 88, 1, "588x588");
      case RARE_OBJECTS_MISSED -> of("nur 2 der 9 Objekte der seltenen Klasse „ray“", "ray", 9, 2);
      case FEW_PICTURES -> of("mit nur 30 Bildern", 30);
      case TAG_MISSED -> of("„red“ bei keinem seiner 25 Elemente", "red", 25);
      case WITHOUT_TREES -> of("weil der Worker keine Bäume erzeugen konnte");
      case FORECAST_NO_BETTER -> of("Die Prognose ist nicht besser");
      case FORECAST_BARELY_BETTER -> of("Die Prognose ist nicht eindeutig besser");
      case FORECAST_SHORT_HISTORY -> of("nur 200 Schritte. Mit 728", 200, 728);
      case FORECAST_MOSTLY_CHANCE -> of("überwiegend Zufall");
      case FORECAST_WITHOUT_PLANS -> of("Preise, Aktionen");
      case FORECAST_CHRISTMAS_WEEK -> of("über Weihnachten");
      case FORECAST_SHOCK -> of("von 2019-10-01 bis 2021-03-01", "2019-10-01", "2021-03-01");
      case WEAKER_MODEL -> of("das schwächere Modell: Der vortrainierte Encoder minilm", "minilm");
      default -> throw new AssertionError(code + " needs an example");
    };
  }

  private static Example of(String german, Object... values) {
    return new Example(List.of(values), german);
  }

  private static Finding finding(FindingCode code) {
    return code.with(Remedy.inspect(), example(code).values().toArray());
  }

  private static String text(Language language, Finding finding) {
    return new EstimateTexts(new Translations(language)).finding(finding);
  }
}
