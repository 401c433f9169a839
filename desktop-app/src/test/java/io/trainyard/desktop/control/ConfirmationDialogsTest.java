package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ConfirmationDialogsTest {
  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void buttonsUseTheChosenLanguage() throws Exception {
    Translations german = new Translations(Language.GERMAN);

    Alert question =
        WindowThread.get(() ->
            ConfirmationDialogs.question(german, "Modell entfernen", "Wirklich?", "Entfernen"));

    List<ButtonType> answers = question.getButtonTypes();
    assertThat(answers).extracting(ButtonType::getText).containsExactly("Entfernen", "Abbrechen");
    assertThat(answers).extracting(ConfirmationDialogs::isYes).containsExactly(true, false);
    assertThat(question.getTitle()).isEqualTo("Modell entfernen");
  }

  @Test
  void enterDoesNotConfirm() throws Exception {
    Translations english = new Translations(Language.ENGLISH);

    List<Boolean> defaults =
        WindowThread.get(() -> {
          Alert question = ConfirmationDialogs.question(english, "Delete", "Sure?", "Delete");
          return question.getButtonTypes().stream()
              .map(answer -> question.getDialogPane().lookupButton(answer))
              .map(button -> ((Button) button).isDefaultButton())
              .toList();
        });

    assertThat(defaults).containsExactly(false, true);
  }
}
