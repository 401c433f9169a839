package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.beans.property.ObjectProperty;
import org.junit.jupiter.api.Test;

class LiveRowsTest {
  private final LiveRows<String> rows = new LiveRows<>(text -> text.substring(0, 1));

  @Test
  void keepsTheRowsOfObjectsThatStay() {
    rows.show(List.of("b1", "c1", "d1"));
    ObjectProperty<String> c = rows.all().get(1);

    rows.show(List.of("a1", "c2", "d1", "e1"));

    assertThat(rows.all()).extracting(ObjectProperty::get).containsExactly("a1", "c2", "d1", "e1");
    assertThat(rows.all().get(1)).isSameAs(c);
  }
}
