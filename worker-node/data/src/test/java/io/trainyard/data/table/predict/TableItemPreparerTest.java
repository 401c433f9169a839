package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.Item;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableItemPreparerTest {
  private final TableItemPreparer preparer =
      new TableItemPreparer(
          new TablePreparation(
              List.of(),
              List.of("review", "stars"),
              true,
              "stars",
              ",",
              List.of(new TextColumn("review", "Fine.", false, 256, 40)),
              null,
              null,
              null));

  private static Item file(byte[] content) {
    return Item.Picture.of(content, Invert.AUTO, Fit.AUTO);
  }

  @Test
  void aRowAListAndAFileGiveTheSameItem() {
    ItemContent row = preparer.prepare(new Item.Row(Map.of("review", "Zu spät"))).content();

    assertThat(row.texts()).containsExactly("Zu spät");
    assertThat(row.numbers()).containsExactly((float) StrictMath.log(9.0 / 41));
    for (Item same :
        List.of(
            new Item.Values(List.of("Zu spät"), 0),
            file("Zu spät\r\n".getBytes(StandardCharsets.UTF_16)))) {
      preparer.checkKind(same.getClass());
      assertThat(preparer.prepare(same).content()).usingRecursiveComparison().isEqualTo(row);
    }
  }

  @Test
  void refusesAPictureAndARowWithoutTheText() {
    assertThatThrownBy(() -> preparer.prepare(file(new byte[] {(byte) 0x89, 'P', 'N', 'G'})))
        .hasMessage("This model was trained on texts, and the file is no text file.");
    assertThatThrownBy(() -> preparer.prepare(new Item.Row(Map.of("stars", 5))))
        .hasMessageEndingWith("learned from: review.");
  }
}
