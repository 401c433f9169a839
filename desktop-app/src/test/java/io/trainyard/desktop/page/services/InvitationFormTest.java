package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.sharing.InvitationLimits;
import java.util.List;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.Test;

class InvitationFormTest {
  @Test
  void beginsWithOneComputerForADayAndEndsAtTheLimits() throws Exception {
    WindowThread.start();

    List<InvitationLimits> chosen =
        WindowThread.get(() -> {
          InvitationForm form = new InvitationForm(new Translations(Language.ENGLISH), "");
          InvitationLimits first = form.limits();
          for (String id : List.of("#invited-computers", "#invited-hours")) {
            ((ComboBox<?>) form.lookup(id)).getSelectionModel().selectLast();
          }
          return List.of(first, form.limits());
        });

    assertThat(chosen)
        .containsExactly(new InvitationLimits(1, 1440), new InvitationLimits(50, 10_080));
  }
}
