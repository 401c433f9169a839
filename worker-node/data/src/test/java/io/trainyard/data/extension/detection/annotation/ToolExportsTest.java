package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The peculiarities of labelling tools, each of which once put boxes elsewhere or dropped them. */
class ToolExportsTest extends AnnotatedFixture {
  private static final String BOX = "'bbox':[10,10,30,20]";
  private static final String MASK = "'iscrowd':1,'segmentation':{'counts':[5,1],'size':[50,100]},";
  private static final String STUDIO = "{'info':{'contributor':'Label Studio'},";
  private static final String REGION =
      "\"[{'x':10,'y':20,'width':30,'height':40,'rectanglelabels':['%s']}]\"";

  static Stream<Arguments> exports() {
    String turned =
        voc(100, 50)
            .replace("10</xmin><ymin>10", "15</xmin><ymin>5")
            .replace("40</xmax><ymax>30", "35</xmax><ymax>35")
            .replace(
                "</object>",
                "<attributes><attribute><name>rotation</name><value>90.0</value></attribute><attribute><name>age</name><value>45</value></attribute></attributes></object>");
    return Stream.of(
        Arguments.of("a.json", coco("'segmentation':[[10,10,20,10,20,20],[30,20,40,30,30,30]]")),
        Arguments.of("a.json", coco("'bbox':[0,0,0,0],'segmentation':[[10,10,40,10,40,30]]")),
        Arguments.of("a.json", coco("'bbox':[15,5,20,30],'attributes':{'rotation':90.0}")),
        Arguments.of("a.json", coco(MASK + BOX + ",'attributes':{'rotation':90.0}")),
        Arguments.of("a.json", coco(MASK + BOX)),
        Arguments.of("a.json", coco(BOX, BOX, "'bbox':[]")),
        Arguments.of("a.json", coco("'bbox':{'x':10,'y':10,'w':30,'h':20}")),
        Arguments.of("#.xml", turned),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4 20 15 2 30 25 2 22 18 2"),
        Arguments.of(
            "a.csv",
            "image,label\n«#.jpg,\"[{'x':25,'y':40,'radiusX':15,'radiusY':20,'ellipselabels':['nut']}]\"\n»"),
        Arguments.of(
            "a.csv",
            "image,label,mask\n«#.jpg,%s,\"[{'rle':[1],'brushlabels':['road']}]\"\n»"
                .formatted(REGION.formatted("nut"))),
        Arguments.of(
            "a.xml",
            "<annotations>«<image name='#.jpg'><points label='nut' points='1,1'/><box label='nut' xtl='10' ytl='10' xbr='40' ybr='30'/></image>»</annotations>"),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4\n".repeat(2)),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4 0.91 1"),
        Arguments.of("#.txt", "0 0.1 0.2 0.4 0.2 0.4 0.6 0.91"),
        Arguments.of("#.txt", "0 0.1 0.2 0.1 0.6 0.4 0.6 0.4 0.2 0.91"),
        Arguments.of("#.txt", "0 0.1 0.2 0.1 0.6 0.4 0.6 0.4 0.2 0.91 17"),
        Arguments.of("#.txt", "0 0.1 0.2 0.1 0.6 0.2 0.6 0.4 0.6 0.4 0.2 0.91"),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4" + " 0.2 0.3 2 0 0 0".repeat(4)),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4" + " 0.2 0.3 0.98".repeat(17)),
        Arguments.of("#.txt", "0 0.25 0.4 0.3 0.4" + " 0.2 0.3 0.98".repeat(17) + " 0.9"),
        Arguments.of(
            "a.csv", "filename,width,height,x,y,w,h,class\n«#.jpg,200,100,20,20,60,40,nut\n»"),
        Arguments.of(
            "a.csv",
            "filename,width,height,class,bbox_x,bbox_y,bbox_width,bbox_height\n«#.jpg,100,50,nut,10,10,30,20\n»"),
        Arguments.of(
            "a.csv",
            "file,class,xmin,ymin,xmax,ymax,width,height\n«#.jpg,nut,10,10,40,30,30,20\n»"),
        Arguments.of("a.csv", "file,class,xmin,ymin,xmax,ymax\n«#.jpg,nut,10%,20 %,40%,60%\n»"),
        Arguments.of(
            "a.csv", "file,class,xmin,ymin,xmax,ymax\n«#.jpg,nut,10.000,10.000,40.000,30.000\n»"),
        Arguments.of("a.csv", "file,class,x,y,width,height,w,h\n«#.jpg,nut,１０,10,30,20,100,50\n»"),
        Arguments.of("a.csv", "file,class,x,y,w,h,rotation\n«#.jpg,nut,15,5,20,30,90\n»"),
        Arguments.of(
            "a.csv",
            "annotation_id,image,label\n«2#,#.jpg,%s\n1#,#.jpg,%s\n»"
                .formatted(REGION.formatted("nut"), REGION.formatted("old"))),
        Arguments.of(
            "a.csv",
            "image,updated_at,was_cancelled,label\n«#.jpg,2025-01-02T10:00:00Z,False,%s\n#.jpg,2025-01-09T10:00:00Z,False,%s\n#.jpg,2025-02-01T10:00:00Z,True,\n»"
                .formatted(REGION.formatted("old"), REGION.formatted("nut"))));
  }

  @ParameterizedTest
  @MethodSource("exports")
  void eachGivesTheBoxOnce(String name, String content) throws IOException {
    pictures("#.jpg");
    text("classes.txt", "nut");
    text(name, content);

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(dataset.items()).isEqualTo(PICTURES);
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
      assertThat(notes(dataset)).doesNotContain(ImportNote.BOXES_CLIPPED, ImportNote.BOXES_REREAD);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "\u00A0", "\u202F", ",", ".", "'"})
  void thousandsMayBeGrouped(String mark) throws IOException {
    pictures("#.jpg");
    text(
        "a.csv",
        "file;width;height;class;xmin;ymin;xmax;ymax\n«#.jpg;4_000;2_000;nut;400;400;1_600;1_200\n»"
            .replace("_", mark));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0 0.4 0.4 0.6 0.4 0.6 0.6 0.4 0.6 0.4 0.4, 0 40 40 60 60",
    "0 0.1 0.5 0.3 0.5 0.2 1~0 0.5 0.1 0.6 0.1 0.6 0.2 0.5 0.2, '0 10 50 30 100, 0 50 10 60 20'"
  })
  void polygonsAreNoPosesOrTracks(String rows, String expected) throws IOException {
    pictures("#.jpg");
    text("#.txt", rows.replace('~', '\n'));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(expected);
    }
  }

  @Test
  void anImageThatCocoListsForEachOfItsBoxesGetsThemOnce() throws IOException {
    String image = "{'id':#,'file_name':'#.jpg','width':100,'height':50}";
    String[] boxes =
        IntStream.range(0, 30).mapToObj("'bbox':[%d,10,30,20]"::formatted).toArray(String[]::new);
    pictures("#.jpg");
    text("a.json", coco(boxes).replace(image, (image + ",").repeat(29) + image));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0).split(", ")).hasSize(30);
    }
  }

  @Test
  void aPictureThatIsNamedAfterAClassIsNoBackground() throws IOException {
    pictures("lot_#.jpg");
    text("lot_#.txt", "0 0.25 0.4 0.3 0.4");
    files.put("empty_1.jpg", noise());
    text("classes.txt", "empty");

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(dataset.items()).isEqualTo(PICTURES);
    }
  }

  @Test
  void theMasksOfCvatAreObjectsBesideRectangles() throws IOException {
    pictures("#.jpg");
    text("a.json", coco(BOX, MASK + "'bbox':[50,0,50,50],'attributes':{}"));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(NUT + ", nut 50 0 100 100");
      assertThat(dataset.warnings()).contains(ImportNote.MASKS_AS_OBJECTS.sentence(6, "0.jpg"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyLabelStudioListsAPictureAgainForAnOlderAnnotation(boolean studio) throws IOException {
    pictures("#.jpg");
    String twice =
        coco(BOX)
            .replace("'height':50}", "'height':50},{'id':1#,'file_name':'#.jpg'}")
            .replace(BOX, BOX + "},{'image_id':1#,'category_id':1,'bbox':[50,0,50,50]");
    text("a.json", studio ? STUDIO + twice.substring(1) : twice);

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(studio ? NUT : NUT + ", nut 50 0 100 100");
      assertThat(notes(dataset).contains(ImportNote.NEWEST_ANNOTATION_USED)).isEqualTo(studio);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "true|'bbox':[10,10,30,20]|nut 20 10 80 30",
        "true|'bbox':[10,10,30,20],'segmentation':[[10,10,40,10,40,30]]|nut 10 20 40 60",
        "false|'bbox':[10,60,30,20]|nut 20 60 80 80",
        "false|'bbox':[10,10,30,20]|nut 40 10 80 40"
      })
  void boxesCanBeUprightBesideTheUnturnedSize(boolean studio, String box, String expected)
      throws IOException {
    pictures("#.jpg");
    files.replaceAll((name, file) -> PictureArchiveBuilder.withOrientation(file, 6));
    text("a.json", studio ? STUDIO + coco(box).substring(1) : coco(box));

    try (ParsedDataset dataset = read()) {
      assertThat(boxes(dataset, 0)).isEqualTo(expected);
      assertThat(notes(dataset)).doesNotContain(ImportNote.BOXES_SCALED);
    }
  }

  @Test
  void aTaskOfLabelStudioWithoutAnAnnotationIsNoBackground() throws IOException {
    pictures("#.jpg");
    files.put("open.jpg", noise());
    text(
        "a.csv",
        "annotation_id,image,label\n«1#,#.jpg,"
            + REGION.formatted("nut")
            + "\n»,open.jpg,\n".replace("»,", "»\n,"));

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(dataset.warnings())
          .contains(ImportNote.PICTURES_WITHOUT_ANNOTATION.sentence(1, "open.jpg"));
    }
  }

  @ParameterizedTest
  @CsvSource({"empty_0, 8", "background_0, 8", "later_0, 6"})
  void picturesWithoutAYoloFileAreNoClass(String name, int items) throws IOException {
    pictures("images/train/shot_#.jpg");
    text("labels/train/shot_#.txt", "0 0.25 0.4 0.3 0.4");
    Stream.of(0, 1).forEach(i -> files.put("images/train/" + name + i + ".jpg", noise()));
    text("data.yaml", "names: [nut]");

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.balance().names()).containsExactly("nut");
      assertThat(dataset.items()).isEqualTo(items);
    }
  }

  @Test
  void namesStayClassesIfEachHasBoxesOfOneClass() throws IOException {
    for (String name : List.of("hex", "wing")) {
      pictures(name + "_#.jpg");
      text(name + "_#.xml", voc(100, 50));
    }

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.balance().names()).containsExactly("hex", "wing");
    }
  }
}
