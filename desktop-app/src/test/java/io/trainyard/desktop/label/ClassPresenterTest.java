package io.trainyard.desktop.label;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassPresenterTest {
  private final Translations texts = new Translations(Language.ENGLISH);

  @Test
  void pointsOutAModelThatOnlyGuesses() {
    assertThat(
            new ClassPresenter()
                .problem(
                    texts,
                    List.of(
                        new ClassAccuracy("cat", 60, 60, 100), new ClassAccuracy("dog", 40, 0, 0))))
        .isEqualTo("No better than always answering “cat”.");
  }

  @Test
  void pointsOutAClassThatAGoodAccuracyHides() {
    assertThat(
            new ClassPresenter()
                .problem(
                    texts,
                    List.of(
                        new ClassAccuracy("cat", 90, 88, 90),
                        new ClassAccuracy("dog", 60, 58, 65),
                        new ClassAccuracy("owl", 5, 0, 0))))
        .isEqualTo("Never predicts owl.");
  }

  @Test
  void hasNothingToSayAboutAGoodModel() {
    assertThat(
            new ClassPresenter()
                .problem(
                    texts,
                    List.of(new ClassAccuracy("cat", 9, 8, 9), new ClassAccuracy("dog", 6, 5, 6))))
        .isEmpty();
  }
}
