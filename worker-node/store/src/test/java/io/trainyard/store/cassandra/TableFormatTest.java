package io.trainyard.store.cassandra;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TableFormatTest {
  @Test
  void rejectsATableWithANewerFormat() {
    assertThatThrownBy(() -> TableFormat.check("blobs", "trainyard format 99"))
        .hasMessage(
            "UPGRADE NEEDED: table blobs in Cassandra has format 99, this node reads up to format "
                + TableFormat.FORMAT
                + ".");
  }

  @Test
  void acceptsTheCurrentFormatAndTablesWithoutOne() {
    for (Object comment : new Object[] {TableFormat.COMMENT, "", "of a friend"}) {
      assertThatCode(() -> TableFormat.check("blobs", comment)).doesNotThrowAnyException();
    }
    assertThatCode(() -> TableFormat.check("blobs", null)).doesNotThrowAnyException();
  }
}
