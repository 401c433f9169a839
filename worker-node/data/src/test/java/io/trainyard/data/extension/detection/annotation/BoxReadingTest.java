package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoxReadingTest extends AnnotatedFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.json|60,20,90,40|true|nut 60 40 90 80",
        "a.json|70,30,50,30|false|nut 70 60 100 100",
        "a.json|10,10,80,45|false|nut 10 20 90 100",
        "x,y,w,h|10,10,80,45|false|nut 10 20 90 100",
        "#.txt|0 0.5 0.6 0.8 0.9|false|0 10 15 90 100",
        "#.txt|0 0.05 0.5 0.2 0.2|false|0 0 40 15 60",
        "x,y,w,h|80,30,30,20|true|nut 65 40 95 80",
        "xmin,ymin,w,h|80,30,30,20|false|nut 80 60 100 100",
        "x,y,w,h|90,30,30,20|false|nut 90 60 100 100",
        "xmin,ymin,xmax,ymax|60,20,30,10|true|nut 60 40 90 60",
        "xmin,ymin,xmax,ymax|90,40,60,20|false|nut 60 40 90 80"
      })
  void boxesAreReadAnotherWayOnlyIfTheyThenFit(
      String layout, String numbers, boolean reread, String box) throws IOException {
    pictures("#.jpg");
    switch (layout) {
      case "a.json" -> text(layout, coco("'bbox':[" + numbers + "]"));
      case "#.txt" -> text(layout, numbers);
      default -> text("a.csv", "file,class," + layout + "\n«#.jpg,nut," + numbers + "\n»");
    }

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(box);
      assertThat(notes(dataset).contains(ImportNote.BOXES_REREAD)).isEqualTo(reread);
    }
  }

  @Test
  void cornersInYoloAreProvenBySizesThatGrowWithThePlace() throws IOException {
    pictures("#.jpg");
    text("#.txt", "0 0.1 0.1 0.3 0.3\n0 0.6 0.5 0.9 0.9");

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo("0 10 10 30 30, 0 60 50 90 90");
    }
  }

  @ParameterizedTest
  @CsvSource({"CORNER_AND_SIZE, 20", "CENTRE_AND_SIZE, 200"})
  void portraitsThatWouldFitAsCornersKeepTheirLayout(BoxForm form, int left) {
    Random random = new Random(1);
    Stream<DrawnBox> portraits =
        Stream.generate(() ->
            DrawnBox.of(
                "face",
                form,
                left + random.nextInt(20),
                left + random.nextInt(60),
                random.nextInt(280, 340),
                random.nextInt(350, 400)));

    assertThat(notesFor(portraits.limit(60).toList()))
        .containsExactly(
            ImportNote.BOXES_FIT_OTHERWISE.sentence(form.words(), BoxForm.CORNERS.words()));
  }

  @ParameterizedTest
  @CsvSource({"x, y, BOXES_REREAD", "xmin, ymin, BOXES_FIT_OTHERWISE"})
  void theNamesOfColumnsOverruleTheGuessInALargeTable(String x, String y, ImportNote note)
      throws IOException {
    StringBuilder rows = new StringBuilder();
    for (int width = 10; width < 60; width += 2) {
      rows.append("#.jpg,nut,%d,20,%d,10\n".formatted(100 - width / 2, width));
    }
    pictures("#.jpg");
    text("a.csv", "file,class,%s,%s,w,h\n«%s»".formatted(x, y, rows));

    try (ParsedDataset dataset = read()) {
      assertThat(notes(dataset)).contains(note);
    }
  }

  @Test
  void noCroppedSetIsReadAnotherWay() {
    for (int seed = 0; seed < 300; seed++) {
      BoxForm form = List.of(BoxForm.values()).get(seed % 3);

      assertThat(notesFor(new Random(seed), form, form, 150)).as("seed %d", seed).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CORNERS, CORNER_AND_SIZE",
    "CORNERS, CENTRE_AND_SIZE",
    "CORNER_AND_SIZE, CORNERS",
    "CORNER_AND_SIZE, CENTRE_AND_SIZE",
    "CENTRE_AND_SIZE, CORNER_AND_SIZE",
    "CENTRE_AND_SIZE, CORNERS"
  })
  void eachMistakenFormIsFound(BoxForm real, BoxForm stated) {
    assertThat(notesFor(new Random(1), real, stated, 0))
        .containsExactly(ImportNote.BOXES_REREAD.sentence(stated.words(), real.words()));
  }

  @Test
  void boxesInTheFirstHundredPixelsMayBePercent() {
    assertThat(notesFor(List.of(DrawnBox.of("nut", BoxForm.CORNERS, 60, 50, 90, 90))))
        .containsExactly(ImportNote.BOXES_MAY_BE_PERCENT.sentence());
  }

  private static List<String> notesFor(Random random, BoxForm real, BoxForm stated, int overhang) {
    return notesFor(
        Stream.generate(() -> DrawnBox.of("nut", stated, numbers(random, real, overhang)))
            .limit(60)
            .toList());
  }

  private static double[] numbers(Random random, BoxForm form, int overhang) {
    double width = random.nextInt(100, 250);
    double height = random.nextInt(100, 250);
    double x = random.nextDouble(-overhang, 400 - width + overhang);
    double y = random.nextDouble(-overhang, 400 - height + overhang);
    return switch (form) {
      case CORNERS -> new double[] {x, y, x + width, y + height};
      case CORNER_AND_SIZE -> new double[] {x, y, width, height};
      case CENTRE_AND_SIZE -> new double[] {x + width / 2, y + height / 2, width, height};
    };
  }

  private static List<String> notesFor(List<DrawnBox> boxes) {
    ArchivePath path = ArchivePath.parse("a.jpg");
    Annotation annotation = new Annotation(path, path, path, 0);
    annotation.boxes.addAll(boxes);
    List<String> notes = new ArrayList<>();
    BoxReading.correct(
        List.of(annotation),
        List.of(new BoxReading.Measured(annotation, new UprightSize(400, 400, 1))),
        notes);
    return notes;
  }
}
