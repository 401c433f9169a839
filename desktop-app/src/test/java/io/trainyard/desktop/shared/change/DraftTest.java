package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DraftTest {
  private static final LabelSet CLASSES = new LabelSet(List.of("glass", "metal", "paper"), false);
  private static final LabelSet TAGS = new LabelSet(List.of("red", "big", "round"), true);
  private static final Path TABLE = Path.of("new.csv").toAbsolutePath();

  private static Subject stored(int index) {
    return Subject.at("training", index);
  }

  @Test
  void aRenamedClassIsRenamedInEarlierCorrectionsAndMerges() {
    Draft draft =
        Draft.EMPTY
            .with(List.of(Decision.label(stored(1), "glass")))
            .renamed("glass", "metal", CLASSES)
            .renamed("metal", "hard", CLASSES);

    VersionRequest request = DraftRequest.of(draft, null).changes();

    assertThat(request.classes()).isEqualTo(Map.of("glass", "hard", "metal", "hard"));
    assertThat(request.corrections())
        .containsExactly(new Correction("training", 1L, null, null, "label", "hard"));
    assertThat(CLASSES.names(draft)).containsExactly("hard", "paper");
  }

  @Test
  void renamingBackChangesNothing() {
    Draft draft = Draft.EMPTY.renamed("glass", "jar", CLASSES).renamed("jar", "glass", CLASSES);

    assertThat(draft).isEqualTo(Draft.EMPTY);
  }

  @Test
  void aClassThatIsADigitHasItsOwnKey() {
    assertThat(new LabelSet(List.of("0", "1"), false).byDigit(Draft.EMPTY))
        .isEqualTo(Map.of("0", "0", "1", "1"));
    assertThat(CLASSES.byDigit(Draft.EMPTY))
        .isEqualTo(Map.of("1", "glass", "2", "metal", "3", "paper"));
  }

  @Test
  void mergedTagsCountOnce() {
    Draft draft = Draft.EMPTY.with(List.of(Decision.label(stored(1), "red|big")));

    assertThat(draft.renamed("red", "big", TAGS).on(stored(1)).map(Decision::label))
        .contains("big");
    assertThat(TAGS.picked("red|big", "red")).isEqualTo("big");
    assertThat(TAGS.picked("", "round")).isEqualTo("round");
  }

  @Test
  void rowsOfOneFileShareItsPartAndSkippedOnesAreNotSent() {
    Draft draft =
        Draft.EMPTY.with(
            List.of(
                Decision.label(Subject.within(TABLE, "3", 0), "glass"),
                Decision.of(Subject.within(TABLE, "4", 0), Decision.Action.LEAVE_OUT),
                Decision.label(Subject.ofRow(Map.of("weight", "7")), "paper"),
                Decision.label(Subject.within(TABLE, "9", 0), "metal")));

    DraftRequest request = DraftRequest.of(draft, null);

    assertThat(request.files()).containsExactly(TABLE);
    assertThat(request.changes().additions())
        .containsExactly(
            new Addition(0, "3", null, null, "glass"),
            new Addition(null, null, Map.of("weight", "7"), null, "paper"),
            new Addition(0, "9", null, null, "metal"));
  }

  @Test
  void savingKeepsOnlyTheUnlabelledFilesAndTheirLabels() {
    Draft sent =
        Draft.EMPTY
            .withUnlabelled(List.of(TABLE.toString()))
            .with(
                List.of(
                    Decision.label(stored(1), "glass"),
                    Decision.label(Subject.ofFile(Path.of("glass/1.jpg")), "glass"),
                    Decision.label(Subject.within(TABLE, "3", 0), "=metal")));

    Draft left = sent.movingOn(sent, Draft.EMPTY);

    assertThat(sent.staying(sent)).isEqualTo(Draft.EMPTY);
    assertThat(left.changesAnything()).isFalse();
    assertThat(left.unlabelled()).containsExactly(TABLE.toString());
    assertThat(left.labelsCsv().lines())
        .containsExactly("\uFEFFfile,item,label", TABLE + ",3,'=metal");
  }

  @Test
  void whatWasNotSentIsKept() {
    List<Decision> photos =
        Stream.of("1", "2", "3")
            .map(name -> Decision.label(Subject.ofFile(Path.of(name)), "glass"))
            .toList();
    Draft all = Draft.EMPTY.with(photos).with(List.of(Decision.label(stored(1), "glass")));
    Draft sent = all.firstPart(2);
    Decision late = Decision.label(stored(2), "paper");

    Draft now = all.with(List.of(late));

    assertThat(DraftRequest.of(sent, null).files()).hasSize(2);
    assertThat(now.staying(sent).decisions().values()).containsExactly(late);
    assertThat(now.movingOn(sent, Draft.EMPTY).decisions().values()).containsExactly(photos.get(2));
  }

  @Test
  void aConflictAboutAClassTakesBackOnlyItsName() {
    Draft draft = Draft.EMPTY.renamed("glass", "jar", CLASSES).renamed("metal", "tin", CLASSES);

    assertThat(draft.without(List.of("class:glass")).classes()).isEqualTo(Map.of("metal", "tin"));
  }
}
