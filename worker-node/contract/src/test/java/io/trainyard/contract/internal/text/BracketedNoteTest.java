package io.trainyard.contract.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BracketedNoteTest {
  @Test
  void rewordsWhatItWroteAndLeavesOtherBrackets() {
    String written = BracketedNote.after("length (cm)", "It counts the rows.");
    Map<String, String> wordings = Map.of("It counts the rows.", "Sie kostet $1.");

    assertThat(written).isEqualTo("length (cm) (it counts the rows)");
    assertThat(BracketedNote.reword(written, note -> Optional.ofNullable(wordings.get(note))))
        .isEqualTo("length (cm) (sie kostet $1)");
  }
}
