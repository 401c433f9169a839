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

  private void predict(String ending, Runnable tables) throws IOException {
    add(9, i -> CLASSES.get(i % 3) + "/" + i + ending);
    ParsedDataset trained = read();
    files.clear();
    add(4, i -> "new/n" + i + ending);
    tables.run();
    List<String> unused =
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
    assertThat(label).isEqualTo(new LabelColumn("class", 1));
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

    assertThat(rows).hasSize(5);
  }
}
