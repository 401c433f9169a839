package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UntidyAnnotationsTest extends AnnotatedFixture {
  private static final String TABLE = "file,class,xmin,ymin,xmax,ymax\n";
  private static final String ROWS = "«#.jpg,nut,10,10,40,30\n»";

  private String firstBoxes() throws IOException {
    try (ParsedDataset dataset = read("predict", "boxes")) {
      return boxes(dataset, 0);
    }
  }

  @ParameterizedTest
  @CsvSource({"day2/0.jpg, day1/0.jpg", "0123abcd-0.jpg, 0.jpg"})
  void theBoxesOfAMissingNamesakeAreLeftOut(String missing, String present) throws IOException {
    pictures("day1/#.jpg");
    String other = missing + ",bolt,1,1,9,9\n";
    text("boxes.csv", TABLE + other + ROWS.replace("#.jpg", present.replace('0', '#')) + other);

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
      assertThat(dataset.warnings())
          .contains(ImportNote.PICTURES_ANNOTATED_TWICE.sentence(2, "day1/0.jpg"));
    }
  }

  @Test
  void invisibleCharactersDoNotCostAClassItsName() throws IOException {
    pictures("#.jpg");
    text("#.xml", voc(100, 50).replace("nut", "nut\u200B"));

    assertThat(boxes(read(), 0)).isEqualTo(NUT);
  }

  @Test
  void aFileWithAFaultAnnotatesNothing() throws IOException {
    pictures("#.jpg");
    files.put("more.jpg", noise());
    text("boxes.csv", TABLE + ROWS);
    text("train.csv", "image,label\n0.jpg,[{'x':1}]\nmore.jpg,[{'x':1\n");

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(dataset.items()).isEqualTo(PICTURES);
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
      assertThat(dataset.firstFaults()).extracting(DatasetFault::file).containsExactly("train.csv");
    }
  }

  @Test
  void theNameOfAPictureIsNoClass() throws IOException {
    pictures("#.jpg");
    text("boxes.csv", "name,xmin,ymin,xmax,ymax\n«#.jpg,10,10,40,30\n»");

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.balance().names()).containsExactly("object");
    }
  }

  @Test
  void aTinyBoxHasTheUnitOfItsFile() throws IOException {
    pictures("#.jpg");
    text("boxes.csv", (TABLE + "0.jpg,nut,0,0,1,1\n") + ROWS.replace("#.jpg", "more#.jpg"));
    pictures("more#.jpg");

    assertThat(firstBoxes()).isEqualTo("nut 0 0 1 2");
  }

  @Test
  void aListOfNamesHasACodePageAndCountsBlankLines() throws IOException {
    pictures("#.jpg");
    text("#.txt", "2 0.25 0.4 0.3 0.4");
    files.put("classes.txt", "собака\n\nкошка\nлошадь".getBytes(Charset.forName("windows-1251")));

    assertThat(firstBoxes()).startsWith("кошка ");
  }

  @Test
  void xmlHasTheEncodingThatItDeclares() throws IOException {
    pictures("#.jpg");
    text("#.xml", voc(100, 50));
    String xml = "<?xml version='1.0' encoding='IBM855'?>" + voc(100, 50).replace("nut", "кот");
    files.put("0.xml", xml.getBytes(Charset.forName("IBM855")));

    assertThat(firstBoxes()).startsWith("кот ");
  }

  @Test
  void boxesDoNotReplaceAnUnreadableTableOfLabels() {
    pictures("#.jpg");
    text("#.xml", voc(100, 50));
    text("labels.csv", "file,class\n«#.jpg,a\n»5.jpg,a,b,c\n");

    assertThatThrownBy(this::read).hasMessageContaining("labels.csv cannot be read");
  }

  @Test
  void onlyTheFormatThatIsUsedMustKeepTheLimits() throws IOException {
    pictures("#.jpg");
    text(
        "boxes.csv",
        IntStream.rangeClosed(0, ClassNumbering.MAX_CLASSES)
            .mapToObj(i -> "0.jpg,c" + i + ",1,1,9,9\n")
            .collect(Collectors.joining("", TABLE, "")));
    assertThatThrownBy(this::firstBoxes).hasMessageContaining("classes");

    text("#.xml", voc(100, 50));
    assertThat(firstBoxes()).isEqualTo(NUT);
  }

  @ParameterizedTest
  @CsvSource({"set/7/a.jpg, all.json", "7/a.jpg, set/annotations/all.json", "a.xml, set/7/a.xml"})
  void aPathIsFoundAmongThousandsOfNamesakes(String written, String file) {
    PictureIndex index =
        new PictureIndex(
            IntStream.range(0, 2001)
                .mapToObj(i -> ArchivePath.parse("set/" + i + "/a.jpg"))
                .toList());

    assertThat(index.find(written, ArchivePath.parse(file)).orElseThrow().picture().whole())
        .isEqualTo("set/7/a.jpg");
  }
}
