package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Changes that were made to an earlier version, and are applied onto the newest. */
class VersionConflictsTest extends VersionsFixture {
  @Test
  void carriesPlacesAndClassesToTheNewestVersion() throws IOException {
    StoredItems first = storeAnimals();
    int last = (int) first.manifest().training().items() - 1;
    change(correct(new Correction("training", 0L, null, null, "leaveOut", null)));
    change(rename(Map.of("ant", "emmet", "bee", "wasp", "cat", "lion")));
    String other = first.label(last).equals("ant") ? "bee" : "ant";

    StoredItems fourth =
        onto(1, correct(new Correction("training", (long) last, null, null, null, other)));

    assertThat(fourth.history().idAt(0)).isEqualTo(last);
    assertThat(fourth.label(0)).isEqualTo(other.equals("ant") ? "emmet" : "wasp");
    assertThat(fourth.manifest().labels()).containsExactly("emmet", "wasp", "lion");
  }

  @Test
  void namesWhatBothHaveChangedDifferently() throws IOException {
    storeAnimals();
    change(
        new VersionRequest(
            List.of(
                at(0, "label", "dog"),
                at(1, "leaveOut", null),
                at(2, "confirm", null),
                at(3, "label", "dog")),
            Map.of("ant", "emmet"),
            null,
            null,
            null));
    VersionRequest mine =
        new VersionRequest(
            List.of(
                at(0, "confirm", null),
                at(1, "label", "dog"),
                at(2, "leaveOut", null),
                at(3, "label", "dog"),
                at(4, "label", "dog")),
            Map.of("ant", "termite"),
            null,
            null,
            null);

    assertThatThrownBy(() -> onto(1, mine))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.VERSION_CONFLICT);
              assertThat(e.problem().choices())
                  .containsExactly("class:ant", "training:0", "training:1", "training:2");
            });
  }

  @Test
  void changesThatTheNewestHasMakeNoVersion() throws IOException {
    storeAnimals();
    VersionRequest request =
        new VersionRequest(
            List.of(at(0, "label", "dog"), at(1, "leaveOut", null), at(2, "confirm", null)),
            Map.of("ant", "bee", "bee", "ant"),
            List.of(new Addition(null, null, Map.of("x", "1", "y", "2"), null, "ant")),
            null,
            null);
    change(request);

    assertThat(make(1, request)).isEmpty();
  }

  private static Correction at(long index, String action, @Nullable String label) {
    return new Correction("training", index, null, null, action, label);
  }

  @Test
  void twoClassesThatGotTheSameNewNameAreNotMerged() throws IOException {
    storeAnimals();
    change(rename(Map.of("ant", "insect")));

    assertRefused(
        ErrorCode.VERSION_CONFLICT, "class:bee", () -> onto(1, rename(Map.of("bee", "insect"))));
  }
}
