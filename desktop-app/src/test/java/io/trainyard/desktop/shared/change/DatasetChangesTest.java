package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.SampleRights;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatasetChangesTest {
  @TempDir Path folder;
  private ChangedDataset own;

  @BeforeEach
  void open() throws Exception {
    own = new ChangedDataset(folder, SampleOptions.photos());
  }

  @AfterEach
  void close() {
    own.close();
  }

  private Reviews mistake(int index) {
    return new Reviews(
        own.changes, List.of(new Review(own.changes, Subject.at("training", index), "a", "b")));
  }

  private static Problem conflict(String... items) {
    return Problem.of(ErrorCode.VERSION_CONFLICT, "newer").withChoices(List.of(items));
  }

  @Test
  void theBarCountsTheChangesAndUndoTakesOneBack() throws Exception {
    own.act(() -> {
      mistake(0).accept();
      mistake(1).relabel("a", "b");
      mistake(2).keep();
      mistake(3).relabel("a", "a");

      mistake(5).leaveOut();
    });
    assertThat(own.texts())
        .contains("Not saved yet: 2 labels corrected · 2 confirmed · 1 left out");

    own.act(() -> ((Button) own.page.lookup("#undo-change")).fire());

    assertThat(own.texts()).contains("Not saved yet: 2 labels corrected · 2 confirmed");
  }

  @Test
  void aMemberCannotChangeTheDatasetOfAnotherFromTheMomentOfTheNewRole() throws Exception {
    Rights alice = SampleRights.of(Role.MEMBER);
    assertThat(own.changes.takesItems()).isTrue();

    own.act(() -> ((FakeConnection) own.changes.context().connection()).setRunsFor(alice));

    assertThat(own.changes.refusesAll()).isTrue();
    assertThat(own.changes.limit().get().orElseThrow()).contains("belongs to host");
  }

  @Test
  void changesSurviveClosingTheWindow() throws Exception {
    own.act(() -> mistake(0).relabel("a", "c"));
    own.changes.context().preferences().close();

    try (ChangedDataset again = new ChangedDataset(folder, SampleOptions.photos())) {
      assertThat(again.changes.draft().get()).isEqualTo(own.changes.draft().get());
      assertThat(again.texts()).contains("Not saved yet: 1 label corrected");
    }
  }

  @Test
  void trainAgainSavesAndClonesTheRunOntoTheNewVersion() throws Exception {
    own.master.on("/api/v1/runs/a/clone", SampleRuns.run("b", RunState.QUEUED));
    RunView first = SampleRuns.run("a", RunState.SUCCEEDED, run -> run.put("name", "own-model-1"));
    own.act(() -> ((FakeConnection) own.changes.context().connection()).setRuns(first));
    own.act(() -> mistake(7).relabel("a", "b"));

    String sent = own.save("#train-again", new VersionAnswer(own.addVersion(), List.of()));

    assertThat(sent).contains("\"index\":7", "\"label\":\"b\"");
    assertThat(own.master.body("/api/v1/runs/a/clone")).contains("own@2", "own-model-2");
    assertThat(own.window.opened()).containsExactly("b");
    assertThat(own.changes.draft().get()).isEqualTo(Draft.EMPTY);
  }

  @Test
  void saysWhenChangesGoToAnOlderVersion() throws Exception {
    own.addVersion();
    own.act(() -> own.changes.load(() -> {}));
    assertThat(own.texts()).noneMatch(text -> text.startsWith("You are changing"));

    own.act(() -> mistake(7).relabel("a", "b"));

    assertThat(own.texts())
        .anyMatch(text -> text.startsWith("You are changing version 1. The newest is version 2"));
  }

  @Test
  void aConflictKeepsTheChangesAndOffersAWayOn() throws Exception {
    own.act(() -> List.of(7, 8).forEach(index -> mistake(index).relabel("a", "b")));
    own.addVersion();

    own.save("#save-version", conflict());
    assertThat(own.texts())
        .contains(
            "Version 2 was saved meanwhile (1 label corrected). Your changes are kept.",
            "Not saved yet: 2 labels corrected");

    assertThat(own.save("#resolve-conflict", conflict("training:7"))).contains("\"onto\":\"id2\"");
    assertThat(own.texts())
        .contains("Version 2 has changed 1 of the same items or classes in another way.");

    assertThat(own.save("#resolve-conflict", new VersionAnswer(own.addVersion(), List.of())))
        .contains("\"index\":8")
        .doesNotContain("\"index\":7");
    assertThat(own.texts()).contains("No model was trained on version 3 yet: 1 label corrected");
  }

  @Test
  void changesStayInViewWhenSomeoneElseSavesAVersion() throws Exception {
    own.act(() -> mistake(7).relabel("a", "b"));
    own.addVersion();
    own.act(() -> own.changes.load(() -> {}));

    assertThat(own.changes.withUnsavedChanges("id2")).isEqualTo("id");
    own.act(own.changes::undo);
    assertThat(own.changes.withUnsavedChanges("id2")).isEqualTo("id2");
  }

  @Test
  void rowsOfATableThatWasEditedMeanwhileAreNotSent() throws Exception {
    Path table = Files.writeString(folder.resolve("new.csv"), "a\n1\n");
    own.act(() ->
        own.changes.change(
            draft -> draft.with(List.of(Decision.label(Subject.within(table, "1", 5), "b")))));

    own.act(() -> ((Button) own.page.lookup("#train-again")).fire());

    assertThat(own.texts())
        .anyMatch(text -> text.contains("new.csv was edited after you labelled"));
    assertThat(own.master.requests()).noneMatch(request -> request.startsWith("POST"));
  }

  @Test
  void aRefusalKeepsTheChanges() throws Exception {
    own.act(() -> mistake(7).relabel("a", "b"));

    own.save(
        "#train-again",
        new TrainyardException(ErrorCode.INVALID_DATASET, "It has one class.").problem());

    assertThat(own.texts())
        .contains("Not saved yet: 1 label corrected")
        .anyMatch(text -> text.startsWith("Not saved; your") && text.endsWith("It has one class."));
    assertThat(own.window.opened()).isEmpty();
  }

  /** Opens the dataset anew, with the cards that offer changes. */
  private void masterAllows(AllowedChanges allowed) throws Exception {
    own.versions.set(0, own.versions.get(0).withAllowedChanges(allowed));
    own.act(() -> {
      own.page.getChildren().addAll(new VersionsCard(own.changes), new NewItemsCard(own.changes));
      own.changes.open("id", Optional.of("b"));
    });
  }

  @Test
  void aMasterThatDoesNotSayWhatMayChangeIsOfferedEverything() {
    assertThat(own.versions.get(0).allowedChanges()).isNull();
    assertThat(own.changes.takesItems()).isTrue();
    assertThat(own.changes.limit().get()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"name, mnist, MNIST and", "kind, time-series-forecast, The data of a forecast"})
  void whatEveryMasterRefusesIsNotOfferedToOneThatDoesNotSayIt(
      String field, String value, String reason) throws Exception {
    ObjectNode view = (ObjectNode) Json.tree(Json.bytes(own.versions.get(0)));
    own.versions.set(0, Json.read(Json.bytes(view.put(field, value)), DatasetView.class));

    own.act(() -> own.changes.open("id", Optional.of("b")));

    assertThat(own.changes.refusesAll()).isTrue();
    assertThat(own.changes.limit().get().orElseThrow()).startsWith(reason);
  }

  @Test
  void aSplitByTimeTakesCorrectionsAndSaysWhyItTakesNoItems() throws Exception {
    masterAllows(AllowedChanges.withoutAdditions(CodedReason.of(ReasonCode.ADD_TO_SPLIT_BY_TIME)));

    own.act(() -> mistake(0).accept());

    assertThat(own.changes.takesItems()).isFalse();
    assertThat(own.texts())
        .contains("Not saved yet: 1 label corrected", "Save only", "Rename or merge:")
        .doesNotContain("Add items", "Drop more items here")
        .filteredOn(text -> text.startsWith("This dataset is tested on its latest items"))
        .hasSize(2);
  }

  @Test
  void changesThatCannotBeSavedAreNotOfferedAndEarlierOnesCanBeDiscarded() throws Exception {
    own.act(() -> mistake(0).relabel("a", "b"));
    masterAllows(AllowedChanges.none(CodedReason.of(ReasonCode.CHANGE_ROUNDED_NUMBERS)));

    own.act(() -> mistake(1).leaveOut());

    assertThat(own.texts())
        .contains("Not saved yet: 1 label corrected")
        .doesNotContain("Add items", "Rename or merge:", "Save only", "Train again")
        .anyMatch(text -> text.startsWith("An earlier release stored the numbers"));
  }

  @Test
  void aReasonOfANewerMasterIsShownInItsWords() throws Exception {
    masterAllows(
        new AllowedChanges(false, false, "It is locked.", new CodedReason("NEW", List.of())));

    assertThat(own.texts()).contains("It is locked.");
  }

  @Test
  void aLateFailureOfTheDatasetBeforeDoesNotDecideAboutTheNext() throws Exception {
    own.master.on("/api/v1/datasets/gone", Problem.of(ErrorCode.NOT_FOUND, "It is gone."));
    List<Boolean> taken = new ArrayList<>();

    own.act(() -> {
      own.changes.open("gone", Optional.empty());
      own.changes.open("id", Optional.empty());
      own.changes.whenLoaded(() -> taken.add(own.changes.takesItems()));
    });

    assertThat(taken).containsExactly(true);
  }
}
