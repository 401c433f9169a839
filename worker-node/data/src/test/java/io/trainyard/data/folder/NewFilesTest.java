package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewFilesTest extends ExportFixture implements ItemSink {
  private final List<String> rows = new ArrayList<>();
  private @Nullable LabelColumn label;
  private List<String> notes = List.of();

  private void predict(String ending, Runnable tables) throws IOException {
    add(9, i -> CLASSES.get(i % 3) + "/" + i + ending);
    ParsedDataset trained = read();
    files.clear();
    add(4, i -> "new/n" + i + ending);
    tables.run();
    notes =
        DataKinds.of(trained)
            .preparer(trained.training().itemShape())
            .read(archive(), folder, CLASSES, this);
  }

  @ParameterizedTest
  @ValueSource(strings = {".png", ".txt"})
  void theAnswersKeepTheRowsAndColumnsOfTheTestTable(String ending) throws IOException {
    predict(
        ending,
        () -> {
          table("train.csv", "id,label", 1, i -> "n0,rust");
          table("test.csv", "site,id", 3, i -> List.of("a,n2", "b,gone", "c,n1").get(i));
        });

    assertThat(rows)
        .containsExactly(
            "site,id,file",
            "a,n2,new/n2" + ending,
            "b,gone,: No file has this name.",
            "c,n1,new/n1" + ending,
            ",new/n3" + ending + ",new/n3" + ending);
  }

  @Test
  void clipsKeepTheirWindowsAndATableCanHaveTheirClasses() throws IOException {
    predict(
        ".wav",
        () ->
            table("list.csv", "file,class", 4, i -> "n" + (3 - i) + ".wav," + CLASSES.get(i % 3)));

    assertThat(rows).hasSize(5).startsWith("file,class,from,to", "n3.wav,healthy,0,0.25");
    assertThat(label).isEqualTo(new LabelColumn("class", 1, null));
  }

  @Test
  void aRowGetsTheAnswerForTheFileOfItsOwnFolder() throws IOException {
    predict(
        ".png",
        () -> {
          files.put("later/n0.png", files.get("new/n1.png"));
          table("later/list.csv", "id,site", 1, i -> "n0,a");
        });

    assertThat(rows).contains("n0,a,later/n0.png");
  }

  @Test
  void savedAnswersAndOtherTablesListNoFiles() {
    Runnable tables =
        () -> {
          table("answers.csv", "file,prediction", 4, i -> "n" + i + ".png,rust");
          table("costs.csv", "month,costs", 4, i -> "m" + i + ",12");
        };

    assertThatThrownBy(() -> predict(".png", tables)).hasMessageContaining("a table that lists");
    assertThat(rows).isEmpty();
  }

  @Override
  public boolean takesListings() {
    return true;
  }

  @Override
  public void begin(List<String> columns, @Nullable LabelColumn found) {
    rows.add(String.join(",", columns));
    label = found;
  }

  @Override
  public void add(String name, List<String> cells, PendingItem item) throws IOException {
    try {
      assertThat(item.prepare().content()).isNotNull();
      rows.add(String.join(",", cells));
    } catch (TrainyardException e) {
      rows.add(String.join(",", cells) + ": " + e.getMessage());
    }
  }

  @Override
  public void addIndependent(String name, List<String> cells, long bytes, IndependentItem item)
      throws IOException {
    add(name, cells, item.start());
  }

  @Override
  public void flush() {}

  @Test
  void theFilesOfAnotherBatchAreAnsweredToo() throws IOException {
    predict(
        ".png",
        () -> {
          table("batch1.csv", "id", 2, i -> "n" + i);
          table("batch2.csv", "id", 2, i -> "n" + (2 + i));
        });

    assertThat(rows).hasSize(5).endsWith("n3,batch2.csv,new/n3.png");
  }

  @Test
  void theTablesOfAllFoldersAreJoinedAndNoFileIsAnsweredTwice() throws IOException {
    predict(
        ".png",
        () -> {
          List.of("n0", "n1", "n2")
              .forEach(name -> files.put("later/" + name + ".png", files.get("new/n1.png")));
          table("new/list.csv", "id,site", 3, i -> "n" + i + ",a");
          table("new/sizes.csv", "id,size", 3, i -> "n" + i + ",4");
          table("later/list.csv", "class,image", 4, i -> CLASSES.get(i % 2) + ",n" + i + ".png");
        });

    assertThat(rows)
        .hasSize(9)
        .containsSubsequence(
            "id,site,class,table,file",
            "n0,a,,new/list.csv,new/n0.png",
            "n1.png,,rust,later/list.csv,later/n1.png",
            "n3.png,,rust,later/list.csv,: No file has this name.",
            "new/n3.png,,,,new/n3.png");
    assertThat(label).isEqualTo(new LabelColumn("class", 2, null));
  }

  private void ragged() {
    table("seen.csv", "id,site", 12, i -> "n" + i % 4 + (i == 5 ? ",a,b,c" : ",a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".png", ".txt", ".wav"})
  void anUnreadableTableIsNamedAndItsFilesAreAnswered(String ending) throws IOException {
    predict(ending, this::ragged);

    assertThat(rows).hasSize(5);
    assertThat(notes).anyMatch(note -> note.contains("seen.csv line 7"));
  }

  @Test
  void anUnreadableTableIsNamedBesideAReadableOne() throws IOException {
    predict(
        ".png",
        () -> {
          ragged();
          table("list.csv", "id", 2, i -> "n" + i);
        });

    assertThat(notes).hasSize(2).last().asString().contains("seen.csv line 7");
  }
}
