package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SamplePhotos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewItemsViewModelTest {
  private static final String PREDICTIONS = "/api/v1/models/a/predictions";

  @TempDir Path folder;

  private static PredictionList answers(double... ofA) {
    List<ItemPrediction> all = new ArrayList<>();
    for (double share : ofA) {
      List<ClassProbability> classes =
          List.of(new ClassProbability(0, "a", share), new ClassProbability(1, "b", 1 - share));
      all.add(ItemPrediction.ofClass(String.valueOf(all.size() + 1), classes, null, null));
    }
    return new PredictionList(
        all,
        List.of(),
        "a",
        null,
        ModelType.MLP,
        Prediction.Stage.FINAL,
        "m",
        1,
        1,
        1,
        true,
        List.of());
  }

  private void photos(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.write(folder.resolve(name), SamplePhotos.png(1));
    }
  }

  @Test
  void foldersGiveLabelsAndTheOtherItemsComeTheMostDoubtfulFirst() throws Exception {
    photos("more/b/0.png", "more/1.png", "more/2.png", "more/3.png");
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      own.master.on(PREDICTIONS, answers(0.99, 0.55, 0.8));
      NewItemsViewModel items = new NewItemsViewModel(own.changes);

      own.act(() -> {
        items.setActive(true);
        items.add(List.of(folder.resolve("more")));
      });

      assertThat(items.items().get())
          .map(NewItem::name)
          .containsExactly("2.png", "3.png", "1.png", "0.png");
      assertThat(own.texts()).contains("Not saved yet: 1 item added");

      own.act(() -> items.labelTheRest("c"));
      assertThat(own.texts()).contains("Not saved yet: 4 items added");
      own.act(own.changes::undo);
      own.act(own.changes::undo);
      assertThat(items.items().get()).isEmpty();
    }
  }

  @Test
  void selectingAnotherDatasetWhileTheModelProposesLeavesEachItsOwnChanges() throws Exception {
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      Draft theirs = Draft.EMPTY.with(List.of(Decision.label(Subject.ofRow(Map.of()), "z")));
      own.act(() -> own.changes.context().preferences().remember("draft other", theirs));

      Draft mine = selectWhileProposing(own, "other");

      assertThat(own.changes.draft().get()).isEqualTo(theirs);
      assertThat(own.changes.stored("other")).isEqualTo(theirs);
      assertThat(own.changes.stored("id")).isEqualTo(mine);
    }
  }

  @Test
  void selectingAnUploadWhileTheModelProposesStoresNothingForIt() throws Exception {
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      Draft mine = selectWhileProposing(own, "");

      assertThat(own.changes.draft().get()).isEqualTo(Draft.EMPTY);
      assertThat(own.changes.context().preferences().get().views()).containsOnlyKeys("draft id");
      assertThat(own.changes.stored("id")).isEqualTo(mine);
    }
  }

  /** Returns the changes that the first dataset had. */
  private Draft selectWhileProposing(ChangedDataset own, String other) throws Exception {
    photos("more/b/0.png", "more/1.png");
    NewItemsViewModel items = new NewItemsViewModel(own.changes);
    own.act(() -> items.add(List.of(folder.resolve("more"))));
    Draft mine = own.changes.draft().get();
    own.act(() -> {
      items.setActive(true);
      assertThat(items.proposals().proposing().get()).isPresent();
      own.changes.open(other, Optional.empty());
    });
    return mine;
  }

  @Test
  void filesThatAreListedAfterAnotherDatasetWasSelectedGoToTheFirst() throws Exception {
    photos("more/b/0.png", "more/1.png");
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      NewItemsViewModel items = new NewItemsViewModel(own.changes);

      own.act(() -> {
        items.add(List.of(folder.resolve("more")));
        own.changes.open("other", Optional.empty());
      });

      assertThat(own.changes.draft().get()).isEqualTo(Draft.EMPTY);
      assertThat(own.changes.stored("id").summary().added()).isEqualTo(1);
      assertThat(own.changes.stored("id").unlabelled())
          .containsExactly(folder.resolve("more/1.png").toString());
    }
  }

  @Test
  void aTableThatWasNotReadCannotGetOneLabelForAllRows() throws Exception {
    Path table = Files.writeString(folder.resolve("new.csv"), "text,label\nfine,a\n");
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.texts())) {
      own.master.on(
          PREDICTIONS, new TrainyardException(ErrorCode.NOT_FOUND, "No model.").problem());
      NewItemsViewModel items = new NewItemsViewModel(own.changes);

      own.act(() -> {
        items.setActive(true);
        items.add(List.of(table));
      });
      own.act(() -> items.labelTheRest("b"));

      assertThat(own.changes.draft().get().changesAnything()).isFalse();
      assertThat(items.proposals().unanswered()).containsExactly(table);
    }
  }

  @Test
  void aFileThatDoesNotFitIsNamedAndTakenOut() throws Exception {
    Path table = Files.writeString(folder.resolve("people.csv"), "name,age\nAda,36\n");
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.table())) {
      own.master.on(PREDICTIONS, Problem.of(ErrorCode.INVALID_DATASET, "It has other columns."));
      NewItemsViewModel items = new NewItemsViewModel(own.changes);

      own.act(() -> {
        items.setActive(true);
        items.add(List.of(table));
      });

      assertThat(own.changes.draft().get()).isEqualTo(Draft.EMPTY);
      assertThat(own.window.notifications().get(0).text())
          .startsWith("people.csv: ")
          .endsWith("It has other columns.");
    }
  }

  @Test
  void aFailedModelLeavesTheItemsToBeLabelledByHand() throws Exception {
    photos("more/1.png");
    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      own.master.on(
          PREDICTIONS, new TrainyardException(ErrorCode.NOT_FOUND, "No model.").problem());
      NewItemsViewModel items = new NewItemsViewModel(own.changes);

      own.act(() -> {
        items.setActive(true);
        items.add(List.of(folder.resolve("more")));
      });

      assertThat(items.proposals().failure().get()).isPresent();
      assertThat(items.undecided()).map(NewItem::name).containsExactly("1.png");
    }
  }
}
