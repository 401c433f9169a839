package io.trainyard.desktop.kind.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class RowFormTest {
  private final TablePreparation table = ShipTable.preparation();
  private final List<Map<String, @Nullable Object>> asked = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  private RowForm form() throws Exception {
    return WindowThread.get(() -> {
      RowForm form = new RowForm(new Translations(Language.ENGLISH), asked::add, new Region());
      form.show(table);
      return form;
    });
  }

  @Test
  void asksAboutTheExampleAtOnce() throws Exception {
    form();

    assertThat(asked)
        .containsExactly(
            Map.of(
                "sex", "male", "age", "22", "fare", "7.25", "alone", "No", "port", "Southampton"));
  }

  @Test
  void startsWithARowOfTheDatasetAndReturnsToIt() throws Exception {
    RowForm form = form();
    Map<String, String> row =
        Map.of("id", "7", "sex", "female", "age", "", "fare", "9", "alone", "Yes", "port", "Cork");

    List<String> shown =
        WindowThread.get(() -> {
          form.startWith(row);
          form.fields().forEach(RowField::clear);
          form.fields().forEach(RowField::showExample);
          form.stop();
          return form.fields().stream().map(field -> String.valueOf(field.value())).toList();
        });

    assertThat(shown).containsExactly("female", "null", "9", "Yes", "Cork");
    assertThat(asked.getLast()).containsEntry("port", "Cork").doesNotContainKey("id");
  }

  @Test
  void asksOnceAfterSeveralChanges() throws Exception {
    RowForm form = form();
    WindowThread.get(() -> {
      RowField age = form.fields().get(1);
      ((TextField) age.control()).setText("3");
      ((TextField) age.control()).setText("35");
      form.fields().get(0).clear();
      return age;
    });

    Awaitility.await().until(() -> asked.size() > 1);
    assertThat(asked).hasSize(2);
    assertThat(asked.get(1)).containsEntry("age", "35").containsEntry("sex", null);
  }

  @Test
  void offersTheOppositeOfAYesOrNoInTheWordsOfTheTable() throws Exception {
    ComboBox<?> alone = (ComboBox<?>) form().fields().get(3).control();

    assertThat(alone.getItems().toString()).isEqualTo("[Yes, No, (empty)]");
  }

  @Test
  void asksAboutTheTextInABox() throws Exception {
    TextColumn review = new TextColumn("review", "A fine film.", true, 64, 20);
    RowForm form = new RowForm(new Translations(Language.ENGLISH), asked::add, new Region());
    WindowThread.get(() -> {
      form.show(
          new TablePreparation(
              List.of(), List.of("review"), true, null, ",", List.of(review), null, null, null));
      ((TextArea) form.fields().get(0).control()).setText("Dull.\nToo long.");
      return form;
    });

    Awaitility.await().until(() -> asked.size() > 1);
    assertThat(asked)
        .containsExactly(Map.of("review", "A fine film."), Map.of("review", "Dull.\nToo long."));
  }
}
