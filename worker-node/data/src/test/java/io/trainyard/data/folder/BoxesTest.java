package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sets for object detection, and sets of classes that only have boxes beside them. */
class BoxesTest extends ExportFixture {
  private static final String BOXES = " has boxes or outlines of objects";
  private static final String VOC =
      "<annotation><object><name>nut</name><bndbox><xmin>1</xmin></bndbox></object></annotation>";
  private static final String HEADER = "filename,width,height,class,xmin,ymin,xmax,ymax";

  private void pictures() throws IOException {
    add(12, i -> "images/" + i + ".png");
  }

  private void boxes(int each) {
    table(
        "_annotations.csv",
        HEADER,
        12 * each,
        i -> "%d.png,64,64,%s,%d,2,40,50".formatted(i / each, CLASSES.get(i % 3), i));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Annotations/#.xml|" + VOC,
        "labels/#.txt|1 0.5 0.5 0.2 1",
        "labels/1.txt|0 0.1 0.1 0.9 0.1 0.5 0.8",
        "_annotations.txt|1.png 10,20,30,40,0 5,6,7,8,1",
        "bounding_boxes.labels|{'version':1,'type':'bounding-box-labels'}",
        "info.labels|{'files':[{'path':'1.png','label':{'label':'1'},'boundingBoxes':[{'label':'dog','x':1}]},{'path':'2.png','label':{'label':'2'}}]}"
      })
  void filesOfBoxesGiveNoClasses(String name, String content) throws IOException {
    pictures();
    IntStream.range(0, 12).forEach(i -> text(name.replace("#", "" + i), content));

    assertThatThrownBy(() -> read("predict=classes"))
        .hasMessageContaining(name.replace('#', '0') + BOXES);
  }

  @Test
  void cocoIsFoundWhereverItsFirstBoxIs() throws IOException {
    pictures();
    for (int before = 65_500; before < 65_520; before += 3) {
      text("coco.json", "{'info':'" + "a".repeat(before) + "','annotations':[{'bbox':[1,2,3,4]}]}");

      assertThatThrownBy(this::read).hasMessageContaining("coco.json" + BOXES);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        HEADER + "|%d.png,64,64,%s,%d,2,40,50",
        HEADER + "|%d.png,64,64,nut,%3$d.5,2,40,50",
        "0.png,1,2,40,50,rust|%1$d.png,%3$d,2,40,50,%2$s",
        "ImageID,LabelName,XMin,XMax,YMin,YMax|%d,%s,0.%d,1,0,1",
        "image_id,source,bbox|%d,%s,\"[%d, 2, 3, 4]\"",
        "image,label|%d.png,\"[{\"\"x\"\":%3$d,\"\"rectanglelabels\"\":[\"\"%2$s\"\"]}]\""
      })
  void tablesOfBoxesGiveNoClasses(String header, String row) throws IOException {
    pictures();
    table("boxes.csv", header, 24, i -> row.formatted(i / 2, CLASSES.get(i % 3), i));

    assertThatThrownBy(() -> read("predict=classes")).hasMessageContaining("boxes.csv" + BOXES);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 6})
  void theFoldersAndListsOfVocAreNoClasses(int masks) throws IOException {
    add(12, i -> "JPEGImages/" + i + ".png");
    add(masks, i -> "SegmentationClass/" + i + ".png");
    table("ImageSets/Main/nut_train.txt", "11 1", 11, i -> i + (i % 2 == 0 ? " -1" : " 1"));
    text("Annotations/0.xml", VOC);

    assertThatThrownBy(() -> read("predict=classes")).hasMessageContaining(BOXES);
  }

  @Test
  void theObjectsOfATableCanBeTagsButNotClasses() throws IOException {
    pictures();
    boxes(2);

    assertThat(counts(read("predict=tags"))).isEqualTo("healthy 8, rust 8, scab 8");
    assertThatThrownBy(() -> read("label=class")).hasMessageContaining(BOXES);
  }

  @Test
  void aTableWithoutAHeaderGivesTagsToo() throws IOException {
    pictures();
    table(
        "boxes.csv",
        "0.png,1,2,40,50,rust",
        24,
        i -> "%d.png,%d,2,40,50,%s".formatted(i / 2, i, CLASSES.get(i % 3)));

    assertThat(counts(read("predict=tags"))).isEqualTo("healthy 8, rust 8, scab 8");
  }

  private void assertClassesWithNote() throws IOException {
    ParsedDataset dataset = read();
    assertThat(counts(dataset)).isEqualTo("healthy 4, rust 4, scab 4");
    assertThat(dataset.warnings()).anyMatch(note -> note.contains(BOXES));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Images/%s/%d.png", "images/%s_%d.png"})
  void foldersAndNamesStillGiveClasses(String name) throws IOException {
    add(12, i -> name.formatted(CLASSES.get(i % 3), i));
    text("annotations/0.xml", VOC);

    assertClassesWithNote();
  }

  @Test
  void aPictureWithOneObjectHasItsClass() throws IOException {
    pictures();
    boxes(1);

    assertClassesWithNote();
  }

  @Test
  void aTableOfClassesCountsBeforeOneOfObjects() throws IOException {
    pictures();
    boxes(3);
    table("labels.csv", "file,class", 12, i -> i + ".png," + CLASSES.get(i % 3));

    assertClassesWithNote();
  }

  @Test
  void sizesCaptionsAndOtherDocumentsAreNoBoxes() throws IOException {
    pictures();
    table("labels.csv", "file,width,height,class", 12, i -> i + ".png,4,4," + CLASSES.get(i % 3));
    text("images/0.txt", "2 leaves");
    text("camera.xml", "<camera><box>1</box></camera>");
    text("coco.json", "{'annotations':[{'bbox':[]}]}");

    assertThat(read().warnings()).noneMatch(note -> note.contains(BOXES));
  }

  @Test
  void aFewPicturesWithSeveralClassesAreLeftOut() throws IOException {
    pictures();
    table(
        "boxes.csv",
        HEADER,
        13,
        i -> "%d.png,64,64,%s,1,2,40,50".formatted(Math.min(i, 11), CLASSES.get(i % 3)));

    assertThat(counts(read())).isEqualTo("healthy 4, rust 4, scab 3");
  }

  @Test
  void imagesCanBeOneOfSeveralClasses() throws IOException {
    add(12, i -> List.of("charts/", "images/", "tables/").get(i % 3) + i + ".png");
    text("0.xml", VOC);

    assertThat(counts(read())).isEqualTo("charts 4, images 4, tables 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ImageSets/labels.csv", "ImageSets/train.txt"})
  void otherTablesInImageSetsAreRead(String name) throws IOException {
    pictures();
    table(name, "file,class", 12, i -> i + ".png," + CLASSES.get(i % 2));

    assertThat(counts(read())).isEqualTo("healthy 6, rust 6");
  }

  @Test
  void fractionsInATableAreNotYolo() throws IOException {
    pictures();
    String row = "%d\t0.5\t0.5\t0.2\t0.1\t%s";
    table("scores.tsv", row.formatted(11, "rust"), 11, i -> row.formatted(i, CLASSES.get(i % 2)));

    assertThat(counts(read())).isEqualTo("healthy 6, rust 6");
  }

  @Test
  void boxesDoNotHideAnUnreadableTable() throws IOException {
    pictures();
    text("0.xml", VOC);
    table("labels.csv", "file,class", 12, i -> i + (i == 5 ? ".png,a,b,c" : ".png,a"));

    assertThatThrownBy(this::read).hasMessageContaining("labels.csv cannot be read");
  }
}
