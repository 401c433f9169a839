package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UnreadAnnotationsTest extends AnnotatedFixture {
  private static final String COLUMNS = "a.csv seems to be a table of boxes";
  private static final String LAYOUT = "a.json has boxes or outlines of objects in a layout";

  static Stream<Arguments> refused() {
    return Stream.of(
        Arguments.of("a.csv", "file,width,height,x,y,dx,dy\n«#.jpg,100,50,10,10,30,20\n»", COLUMNS),
        Arguments.of("a.csv", "«nut,10,10,30,20,#.jpg,100,50\n»", COLUMNS),
        Arguments.of(
            "a.csv",
            "«TRAIN,gs://b/#.jpg,nut,0.1,0.1,,,0.3,0.3,,\nTRAIN,gs://b/#.jpg,tin,0.6,0.5,,,0.9,0.9,,\n»",
            COLUMNS),
        Arguments.of(
            "a.csv", "«nut,10,10,30,20,#.jpg,100,50\ntin,50,10,30,20,#.jpg,100,50\n»", COLUMNS),
        Arguments.of(
            "a.csv",
            "filename,region_shape_attributes,region_attributes\n«#.jpg,\"{'x':1,'y':2,'width':3,'height':4}\",{}\n#.jpg,\"{'x':5,'y':2,'width':3,'height':4}\",{}\n»",
            COLUMNS),
        Arguments.of(
            "a.csv",
            "file,class,xmin,ymin,xmax,ymax\n«#.jpg,nut,10,10,4O,30\n»",
            "a.csv line 2, column xmax has \"4O\" where a box needs a number"),
        Arguments.of(
            "a.csv",
            "file,class,xmin,ymin,xmax,ymax\n«#.jpg,nut,10,10,40,30\n»0.jpg,a,b,1,1,9,9\n",
            "a.csv line 8 has 7 cells"),
        Arguments.of(
            "a.csv", "file,bbox\n«#.jpg,[1 2 3]\n»", "a.csv line 2, column bbox has 3 numbers"),
        Arguments.of(
            "a.csv",
            "image,label\n«#.jpg,\"[{'rle':[1],'brushlabels':['nut']}]\"\n»",
            "a.csv has boxes or outlines of objects in a layout"),
        Arguments.of("a.json", "{\"0.jpg\":{\"regions\":[{\"shape_attributes\":{}}]}}", LAYOUT),
        Arguments.of("a.json", "[{\"image_id\":0,\"bbox\":[1,2,3,4],\"score\":0.9}]", LAYOUT),
        Arguments.of(
            "a.json",
            "{\"annotations\":[\n{\"bbox\":[1,2,3,4]}\n{",
            "a.json line 3 is not valid JSON"),
        Arguments.of(
            "a.json",
            coco("'segmentation':{'counts':'ab'}"),
            "a.json has no readable box for an object of the class nut in 0.jpg"),
        Arguments.of(
            "a.json",
            coco("\"bbox\":[1,2,3,4]").replace("'image_id':", "'image_id':9"),
            "no single picture for image_id 90"),
        Arguments.of(
            "#.xml", voc(100, 50).replace("nut", "a & b"), "0.xml line 1 is not valid XML"),
        Arguments.of("#.txt", "\n0 80 60 80 60", "0.txt line 2 has 80 where YOLO needs a fraction"),
        Arguments.of(
            "#.txt", "0 0.2 0.2 0.2 0.2 -0.7", "0.txt line 1 is not the number of a class"),
        Arguments.of("#.txt", "0,0,2,0,2,0,2,0,2", "0.txt line 1 is not the number of a class"),
        Arguments.of(
            "a.json",
            coco("\"bbox\":[1,2,3,4]").replace("'id':#", "'id':0"),
            "a.json has ids that each stand for several entries of \"images\" (1, such as 0)"),
        Arguments.of(
            "a.json",
            coco("\"bbox\":[1,2,3,4]").replace("'nut'}", "'nut'},{'id':1.0,'name':'tin'}"),
            "a.json has ids that each stand for several entries of \"categories\" (1, such as 1)"),
        Arguments.of("#.txt", "nut 10 10 40 30", "0.txt line 1 is not the number of a class"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void theFileAndItsFaultAreNamed(String name, String content, String message) {
    pictures("#.jpg");
    text(name, content);

    assertThatThrownBy(this::read).hasMessageContaining(message);
    assertThatThrownBy(() -> read("predict", "boxes")).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"#.txt|a nut on a table", "a.json|{", "a.xml|<a"})
  void otherFilesAreNotBlamed(String name, String content) {
    pictures("#.jpg");
    text(name, content);

    assertThatThrownBy(this::read).hasMessageContaining("No classes were found");
  }

  static Stream<Arguments> lost() {
    String table = "file,class,xmin,ymin,xmax,ymax\n«#.jpg,nut,10,10,40,30\n»";
    return Stream.of(
        Arguments.of("a.csv", table + "more.jpg,nut,1,1,9,9\nmore.jpg,nut,1,1,,9\n"),
        Arguments.of("a.csv", table + "more.jpg,nut,,,,\n"),
        Arguments.of("more.txt", "0 0.2 0.2 0.2 0.2\n0 25 20 30 20"),
        Arguments.of(
            "more.xml",
            voc(100, 50).replace("</object>", "</object><object><name>nut</name></object>")),
        Arguments.of(
            "a.xml",
            "<annotations>«<image name='#.jpg'><box label='nut' xtl='1' ytl='1' xbr='9' ybr='9'/></image>»<image name='more.jpg'><cuboid label='nut'/></image></annotations>"),
        Arguments.of(
            "a.csv",
            "image,label\n«#.jpg,\"[{'x':1,'y':1,'width':9,'height':9,'rectanglelabels':['nut']}]\"\n»more.jpg,\"[{'rle':[1],'brushlabels':['nut']}]\"\n"));
  }

  @ParameterizedTest
  @MethodSource("lost")
  void aPictureThatLosesAnObjectIsLeftOut(String name, String content) throws IOException {
    pictures("#.jpg");
    files.put("more.jpg", noise());
    text(name.replace("more", "#"), name.endsWith("txt") ? "0 0.2 0.2 0.2 0.2" : voc(100, 50));
    text(name, content);

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(dataset.items()).isEqualTo(PICTURES);
      assertThat(dataset.firstFaults()).extracting(DatasetFault::file).containsExactly(name);
    }
  }
}
