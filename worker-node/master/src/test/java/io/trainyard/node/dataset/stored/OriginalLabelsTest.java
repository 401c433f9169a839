package io.trainyard.node.dataset.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Correction;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.node.dataset.VersionsFixture;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OriginalLabelsTest extends VersionsFixture {
  @Test
  void followsLabelsThroughVersionsAndMergedClasses() throws IOException {
    storeAnimals();
    change(correct(line(2, Correction.LABEL, "bee"), line(4, Correction.LEAVE_OUT, null)));
    change(rename(Map.of("ant", "cat")));
    StoredItems last = change(add(part(0, null, null)), text("more.csv", "x,y,label\n1,2,bee\n"));
    double cat = last.manifest().labels().indexOf("cat");

    DataChanges found = found();

    assertThat(found.firstLabels().values()).containsExactly(new double[] {cat});
    assertThat(found.firstLabels().keySet().stream().map(last::label)).containsExactly("bee");
    assertThat(found.leftOut().values().stream().flatMap(List::stream))
        .containsExactly(new double[] {cat});
    assertThat(found.added()).hasSize(1);

    removeOldest();
    assertThat(found().firstLabels().values()).containsExactly(new double[0]);
    assertThat(found().leftOut()).hasSize(1);
  }

  @Test
  void findsTheFirstNumber() throws IOException {
    store(text("n.csv", table(90, row -> row + ".5")), Map.of());
    change(correct(line(12, Correction.LABEL, "40")));
    change(correct(line(12, Correction.LABEL, "50")));

    assertThat(found().firstLabels().values()).containsExactly(new double[] {10.5});
  }

  @Test
  void findsTheFirstTagsUnderTheirNewNames() throws IOException {
    store(
        text("t.csv", table(90, row -> List.of("a|b", "b|c", "c", "a").get(row % 4))),
        Map.of("predict", "tags"));
    change(correct(line(2, Correction.LABEL, "c")));
    StoredItems last = change(rename(Map.of("a", "z")));

    assertThat(found().firstLabels().values())
        .containsExactly(
            last.manifest().labels().stream()
                .mapToDouble(tag -> tag.equals("c") ? 0 : 1)
                .toArray());
  }

  private DataChanges found() {
    return new OriginalLabels(newest()).changes(null, () -> {});
  }
}
