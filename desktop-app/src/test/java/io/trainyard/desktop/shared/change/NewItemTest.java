package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewItemTest {
  @Test
  void namesARivalWithAFifthOfTheBestProbability() {
    assertThat(remark(0.625, 0.125)).contains("cat", "dog");
  }

  @Test
  void omitsALessProbableRival() {
    assertThat(remark(0.625, 0.12)).contains("cat").doesNotContain("dog");
  }

  private static String remark(double cat, double dog) {
    List<ClassProbability> classes =
        List.of(new ClassProbability(0, "cat", cat), new ClassProbability(1, "dog", dog));
    ItemPrediction answer = ItemPrediction.ofClass("a.png", classes, null, null);
    return new NewItem(Subject.ofFile(Path.of("a.png")), answer, Map.of())
        .remark(new Translations(Language.ENGLISH));
  }
}
