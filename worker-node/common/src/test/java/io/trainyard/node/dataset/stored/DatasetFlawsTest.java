package io.trainyard.node.dataset.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.score.Caveat;
import io.trainyard.contract.score.Estimate;
import io.trainyard.engine.assessment.KnownLeaks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DatasetFlawsTest {
  @ParameterizedTest
  @CsvSource({
    "EQUAL_ITEMS_TESTED,10,,",
    "EQUAL_ITEMS_TESTED,11,LEARNED_ITEMS,",
    "NEAR_COPIES_TESTED,33,,",
    "NEAR_COPIES_TESTED,200,LEARNED_ITEMS,",
    "IDS_TESTED,200,LEARNED_INDIVIDUALS,",
    "SPEAKERS_TESTED,200,LEARNED_INDIVIDUALS,",
    "PERSONS_TESTED,200,LEARNED_INDIVIDUALS,",
    "EQUAL_ITEMS,500,,",
    "EQUAL_ITEMS_APART,500,,LEARNED_ITEMS",
    "ORDERED_IN_TIME,1,,MIXED_PERIODS"
  })
  void warningsAboutMoreThanAFewItemsAreLeaks(
      ImportNote note, int items, Caveat inTestSet, Caveat everywhere) {
    List<String> warnings = List.of(note.sentence(items, 1000, "a", "b"));

    assertThat(new DatasetFlaws(false, warnings).leaks())
        .isEqualTo(new KnownLeaks(inTestSet, everywhere));
  }

  @Test
  void noChoiceOfItemsMakesSyntheticDigitsReal() {
    assertThat(new DatasetFlaws(true, List.of()).leaks().caveat(true)).isEqualTo(Caveat.SYNTHETIC);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LEARNED_NOT_COUNTED")
  void theVerdictAndItsShortFormsSayThatItDoesNotHold(Caveat caveat) {
    Estimate estimate = Estimate.ofAccuracy(0.74, 0.5, 300, 300).withCaveat(caveat).withRare(null);

    assertThat(estimate.sentence()).startsWith("This verdict does not hold");
    assertThat(VerdictSentences.PLAIN.figure(estimate)).isEqualTo("does not hold: 74 %");
    assertThat(VerdictSentences.PLAIN.withInterval(estimate)).startsWith("does not hold: 74 % (");
  }
}
