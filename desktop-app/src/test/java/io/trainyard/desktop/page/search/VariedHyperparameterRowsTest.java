package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.MenuButton;
import org.junit.jupiter.api.Test;

class VariedHyperparameterRowsTest {
  @Test
  void anAddedRowOffersEveryHyperparameterThatTheOthersLeave() throws Exception {
    WindowThread.start();
    Translations texts = new Translations(Language.ENGLISH);
    NewSearchViewModel form = new NewSearchViewModel(texts);
    List<Object> free = List.copyOf(form.free());

    List<Object> offered =
        WindowThread.get(() -> {
          Node rows = new VariedHyperparameterRows(form, new SearchTexts(texts));
          ((MenuButton) rows.lookup("#add-hyperparameter")).getItems().get(1).fire();
          return rows.lookupAll(".combo-box").stream()
              .map(node -> (ComboBox<?>) node)
              .filter(choice -> free.get(1).equals(choice.getValue()))
              .flatMap(choice -> choice.getItems().stream().map(Object.class::cast))
              .toList();
        });

    assertThat(offered).hasSizeGreaterThan(10).isEqualTo(free);
  }
}
