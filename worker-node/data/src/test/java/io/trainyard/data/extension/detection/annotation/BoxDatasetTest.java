package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoxDatasetTest extends AnnotatedFixture {
  private void vocSet() {
    pictures("#.jpg");
    text("#.xml", voc(100, 50));
  }

  @ParameterizedTest
  @CsvSource({
    "6, 100, 50, nut 40 10 80 40, BOXES_TURNED",
    "8, 100, 50, nut 20 60 60 90, BOXES_TURNED",
    "6, 50, 100, nut 20 10 80 30, BOXES_TAKEN_AS_UPRIGHT",
    "3, 100, 50, nut 10 20 40 60, BOXES_TAKEN_AS_UPRIGHT",
    "1, 200, 100, nut 5 10 20 30, BOXES_SCALED"
  })
  void theSizeInTheAnnotationTellsItsFrame(
      int orientation, int width, int height, String box, ImportNote note) throws IOException {
    vocSet();
    files.put("0.jpg", PictureArchiveBuilder.withOrientation(noise(), orientation));
    text("0.xml", voc(width, height));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(box);
      assertThat(dataset.warnings()).contains(note.sentence(1, "0.jpg"));
    }
  }

  @Test
  void whatIsLeftOutOrGuessedIsNamed() throws IOException {
    pictures("#.jpg");
    text("#.txt", "0 0.25 0.4 0.3 0.4");
    text("obj.names", "nut\nunused");
    text("0.txt", "0 0.5 0.5 0 0.1\n0 2 2 0.1 0.1\n7 0.9 0.5 0.4 0.2");
    text("1.txt", "");
    text("gone.txt", "0 0.5 0.5 0.1 0.1");
    Stream.of("bare", "pixels", "full").forEach(name -> files.put(name + ".jpg", noise()));
    text("pixels.txt", "0 25 20 30 20");
    text("full.txt", "0 0.5 0.5 0.1 0.1\n".repeat(501));
    text("0.xml", voc(100, 50));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo("7 70 40 100 60");
      assertThat(boxes(dataset, 1)).isEmpty();
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("7", 1, 0), new ClassCount("nut", 4, 0));
      assertThat(dataset.firstFaults())
          .extracting(DatasetFault::file)
          .containsExactly("pixels.txt", "full.jpg");
      assertThat(dataset.warnings())
          .contains(
              ImportNote.BOX_FORMATS_UNUSED.sentence("Pascal VOC"),
              ImportNote.BOXES_WITHOUT_AREA.sentence(1, "0.jpg"),
              ImportNote.BOXES_OUTSIDE.sentence(1, "0.jpg"),
              ImportNote.BOXES_CLIPPED.sentence(1, "0.jpg"),
              ImportNote.CLASS_NAMES_MISSING.sentence(1, "0.txt"),
              ImportNote.PICTURES_WITHOUT_OBJECTS.sentence(1, "1.jpg"),
              ImportNote.PICTURES_WITHOUT_ANNOTATION.sentence(1, "bare.jpg"),
              ImportNote.ANNOTATIONS_WITHOUT_PICTURE.sentence(1, "gone.txt"),
              ImportNote.CLASSES_WITHOUT_BOXES.sentence("unused"),
              ImportNote.SMALL_BOXES.sentence(5, 5, 14, "56x56"));
    }
  }

  private static String withCrowds(int category) {
    return """
    {"images":[«{"id":#,"file_name":"#.jpg"}»,],"annotations":[{"image_id":0,"iscrowd":1,"category_id":9,"bbox":[1,1,9,9]},
    {"image_id":0,"iscrowd":1,"category_id":%1$d,"segmentation":{"counts":[1]},"bbox":[50,0,50,50]},
    «{"image_id":#,"category_id":%1$d,"bbox":[10,10,30,20]}»,]}\
    """
        .formatted(category);
  }

  @Test
  void cocoFilesFindTheirOwnPicturesAndSplitsAndCrowds() throws IOException {
    pictures("val2017/#.jpg");
    pictures("train2017/#.jpg");
    text("annotations/instances_train2017.json", withCrowds(1));
    text("annotations/instances_val2017.json", withCrowds(2));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo("1 10 20 40 60");
      assertThat(dataset.balance().names()).containsExactly("1", "2");
      assertThat(PictureBoxes.ofLabel(dataset.training().labelValues(0)).crowds())
          .extracting(ClassBox::classIndex, crowd -> crowd.bounds().xmin())
          .containsExactly(tuple(0, 0.5));
      assertThat(dataset.validation().orElseThrow().items()).isEqualTo(PICTURES);
      assertThat(dataset.warnings())
          .contains(ImportNote.CROWDS_IGNORED.sentence(2, "val2017/0.jpg"));
    }
  }

  @Test
  void listsGiveTheSplits() throws IOException {
    vocSet();
    text("ImageSets/Main/trainval.txt", "«#\n»");
    text("ImageSets/Main/val.txt", "0");
    text("ImageSets/Main/test.txt", "1\ndata/obj/2.jpg");

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.training().items()).isEqualTo(3);
      assertThat(dataset.testItems()).isEqualTo(2);
    }
  }

  @Test
  void foldersGiveTheSplitsButNotOneAroundAll() throws IOException {
    for (String split : List.of("train", "test")) {
      pictures("field-test/images/" + split + "/#.jpg");
      text("field-test/labels/" + split + "/#.txt", split.length() + " 0.25 0.4 0.3 0.4");
    }

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("4", 0, 6), new ClassCount("5", 6, 0));
    }
  }

  @Test
  void aSecondArchiveIsTheTestSet() throws IOException {
    vocSet();

    try (ParsedDataset dataset = read(Optional.of(archive()))) {
      assertThat(dataset.balance().counts()).containsExactly(new ClassCount("nut", 6, 6));
    }
  }

  @Test
  void roboflowsCopiesStayInOneSplit() throws IOException {
    for (String hash : List.of("a", "b", "c")) {
      pictures("#_jpg.rf." + hash.repeat(32) + ".jpg");
      text("#_jpg.rf." + hash.repeat(32) + ".xml", voc(100, 50));
    }

    try (ParsedDataset dataset = read()) {
      SplitAssignment splits = dataset.arrangement().splits();
      assertThat(IntStream.range(0, 3 * PICTURES))
          .allMatch(item -> splits.splitOf(item) == splits.splitOf(item % PICTURES));
    }
  }

  @Test
  void classesStayClassesUnlessBoxesAreAskedFor() throws IOException {
    for (String name : List.of("good", "bad")) {
      pictures(name + "/#.jpg");
      text(name + "/#.xml", voc(100, 50));
    }

    try (ParsedDataset classes = read();
        ParsedDataset boxes = read("predict", "boxes", "resize", "60x90")) {
      assertThat(classes.balance().names()).containsExactly("bad", "good");
      assertThat(classes.warnings()).anyMatch(note -> note.contains("--predict boxes"));
      assertThat(boxes.balance().counts()).containsExactly(new ClassCount("nut", 12, 0));
      assertThat(boxes.training().itemShape()).isEqualTo(ItemShape.of(56, 84, 3));
    }
  }

  @Test
  void optionsThatCannotApplyAreRefused() {
    vocSet();

    assertThatThrownBy(() -> read("grey", "true")).hasMessageContaining("grey does not apply");
  }
}
