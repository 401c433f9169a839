package io.trainyard.data.extension.detection.annotation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnnotationFormatsTest extends AnnotatedFixture {
  static Stream<Arguments> exports() {
    return Stream.of(
        Arguments.of(
            "COCO",
            "result.json",
            """
            {"annotations":[«{"image_id":#,"category_id":1,"segmentation":[[1,2]],"bbox":[10,10,30,20]}»,],
            "images":[«{"id":#,"file_name":"C:\\\\data\\\\0123abcd-#.jpg","width":100,"height":50}»,],
            "categories":[{"id":0,"name":"parts"},{"id":1,"name":"nut"}]}\
            """),
        Arguments.of(
            "Pascal VOC",
            "Annotations/#.xml",
            voc(100, 50)
                .replace(
                    "</object>",
                    "<part><name>hole</name><bndbox><xmin>1</xmin></bndbox></part></object>")),
        Arguments.of(
            "Pascal VOC",
            "other#.xml",
            voc(0, 0).replace("<size>", "<filename>#.png</filename><size>")),
        Arguments.of(
            "CVAT XML",
            "annotations.xml",
            """
            <annotations>«<image name="#.jpg" width="100" height="50">
            <box label="nut" xtl="15" ytl="5" xbr="35" ybr="35" rotation="90"/></image>»</annotations>\
            """),
        Arguments.of(
            "CVAT XML",
            "annotations.xml",
            """
            <annotations>«<image name="#.jpg"><polygon label="nut" points="10,10;40,20;20,30"/></image>»</annotations>\
            """),
        Arguments.of("YOLO", "labels/#.txt", "\uFEFF1 0.25 0.4 0.3 0.4 0.99\r\n\r\n"),
        Arguments.of(
            "CVAT XML",
            "a.xml",
            "<annotations>«<image name='#.jpg'><mask label='nut' left='10' top='10' width='30' height='20'/></image>»</annotations>"),
        Arguments.of(
            "CVAT XML",
            "a.xml",
            "<annotations>«<image name='#.jpg'><ellipse label='nut' cx='25' cy='20' rx='10' ry='15' rotation='90'/></image>»</annotations>"),
        Arguments.of(
            "CSV",
            "boxes.csv",
            "image_id,bbox,class\n«#,\"[np.float64(10.0), np.int64(10), 30, 2e+1]\",nut\n»"),
        Arguments.of("YOLO", "labels/#.txt", "1 0.1 0.2 0.4 0.3 0.2 0.6"),
        Arguments.of(
            "CSV",
            "_annotations.csv",
            "filename,width,height,class,xmin,ymin,xmax,ymax\n«#.jpg,200,100,nut,20,20,80,60\n»"),
        Arguments.of("CSV", "_annotations.csv", "\n«#.jpg,10,10,40,30,nut\n»"),
        Arguments.of(
            "CSV", "boxes.csv", "label;x;y;width;height;image\n«nut;10,0;10;30;20;#.jpg\n»"),
        Arguments.of(
            "CSV", "boxes.csv", "ImageID,LabelName,XMin,XMax,YMin,YMax\n«#,nut,0.1,0.4,0.2,0.6\n»"),
        Arguments.of("CSV", "boxes.csv", "image_id,bbox,class\n«#,\"[10, 10, 30, 20]\",nut\n»"),
        Arguments.of(
            "CSV",
            "project-1.csv",
            "annotation_id,annotator,lead_time,id,image,label\n"
                + "«9#,1,2.5,9#,/data/local-files/?d=my%20set/#.jpg,\""
                + "[{'x':40,'y':20,'width':20,'height':60,'rotation':90,'rectanglelabels':['nut'],'original_width':100,'original_height':50}]"
                    .replace("'", "\"\"")
                + "\"\n»"));
  }

  @ParameterizedTest
  @MethodSource("exports")
  void everyFormatGivesTheSameBox(String format, String name, String content) throws IOException {
    pictures("images/#.jpg");
    text("classes.txt", "bolt\nnut");
    text(name, content);

    try (ParsedDataset dataset = read()) {
      assertThat(BoxLabel.of(dataset.preparation())).isEqualTo(new BoxLabel(format));
      assertThat(dataset.items()).isEqualTo(PICTURES);
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
    }
  }

  @ParameterizedTest
  @MethodSource("exports")
  void aDamagedFileIsReadOrRefusedButNeverCrashes(String format, String name, String content)
      throws IOException {
    IntStream.range(0, PICTURES).forEach(i -> files.put("images/" + i + ".jpg", new byte[0]));
    text(name, content);
    String first = name.replace('#', '0');
    byte[] whole = Objects.requireNonNull(files.get(first));
    byte[] marks = "\"'<>[]{},;:%&-.0e\n\\ ".getBytes(UTF_8);
    Random random = new Random(content.hashCode());

    for (int round = 0; round < 8; round++) {
      byte[] damaged =
          Arrays.copyOf(whole, round % 3 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      damaged[random.nextInt(damaged.length)] =
          round % 5 == 0 ? (byte) random.nextInt() : marks[random.nextInt(marks.length)];
      files.put(first, damaged);
      try (UntrustedZipFile zip = UntrustedZipFile.open(archive())) {
        assertThat(new AnnotatedArchive(zip, folder).label().format()).isIn(format, "");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nc: 2~names: ['a, b', \"it's\"] # two~roboflow:~  version: 1",
        "names: [~'a, b',~'it''s'~]",
        "names: {1: it's, 0: 'a, b'}",
        "names: # all~- a, b~# rare~- it's~nc: 2",
        "names:~  0: a, b # first~  1: \"it's\"~path: .",
        "names:~- \"a\\x2C b\"~- \"it\\u0027s\"",
        "classes: &id001 ['a, b', it's]~names: *id001",
        "path: \"C:\\data\"~names:~\t0: a, b~\t1: it's~val: [",
        "names:~0: a, b # first~1: \"it's\"~path: .",
        "names:~  0:a, b~   1:it's~val2: C:\\data: x",
        "names:['a, b',it's]~---~nc: 2",
        "data:~  names: ['a, b', it's]",
        "x: !!python/object:os.system {}~names: ['a, b', it's]"
      })
  void yamlHasSeveralWaysToListNames(String yaml) throws IOException {
    assertThat(YoloNames.ofYaml(yaml.replace('~', '\n')).names())
        .isEqualTo(Map.of(0, "a, b", 1, "it's"));
  }

  @Test
  void eachPartOfAMergedSetHasItsOwnNames() throws IOException {
    for (String part : List.of("nut", "bolt")) {
      pictures(part + "/images/#.jpg");
      text(part + "/labels/#.txt", "0 0.25 0.4 0.3 0.4 0.1 0.1 0.2 0.2");
      text(part + "/data.yaml", "kpt_shape: [2, 2]\nnames: [" + part + "]");
    }

    try (ParsedDataset dataset = read("predict", "boxes")) {
      assertThat(boxes(dataset, 0)).isEqualTo(NUT);
      assertThat(boxes(dataset, PICTURES)).isEqualTo("bolt 10 20 40 60");
    }
  }

  @Test
  void entitiesAreNeverResolved() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret.txt"), "secret");
    pictures("#.jpg");
    text("#.xml", voc(100, 50));
    files.put("more.jpg", noise());
    text(
        "more.xml",
        "<!DOCTYPE annotation [<!ENTITY e SYSTEM '"
            + secret.toUri()
            + "'>]>"
            + voc(100, 50).replace("nut", "&e;"));

    try (ParsedDataset dataset = read()) {
      assertThat(dataset.balance().names()).containsExactly("nut");
      assertThat(dataset.firstFaults()).extracting(DatasetFault::file).containsExactly("more.xml");
    }
  }

  @Test
  void namesInYamlStayTexts() throws IOException {
    assertThat(YoloNames.ofYaml("names: [no, 007, \"\\u732B\", \"K\\xE4fer\"]").names().values())
        .containsExactly("no", "007", "猫", "Käfer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "1.0", "null", "sign: stop", "@home", "*", "[other]", "5 $"})
  void aNameInYamlNeedsNoQuotes(String name) throws IOException {
    for (String list : List.of("names:\n- nut\n- ", "names:\r\n  0: nut\r\n  1: ")) {
      assertThat(YoloNames.ofYaml(list + name + "\nnc: 2").names().values())
          .containsExactly("nut", name);
    }
  }

  @Test
  void yamlWithoutNamesMayBeAnything() throws IOException {
    assertThat(YoloNames.ofYaml("namespace: {{ .name }\nkind: Job").names()).isEmpty();
  }

  @Test
  void deepYamlIsAFault() {
    assertThatThrownBy(() -> YoloNames.ofYaml("names: " + "[".repeat(20_000)))
        .isInstanceOf(MalformedAnnotationException.class);
  }

  @Test
  void aHugeTextIsNotRead() {
    pictures("#.jpg");
    files.put("0.txt", new byte[(16 << 20) + 1]);

    assertThatThrownBy(() -> read("predict", "boxes")).hasMessageContaining("0.txt cannot be read");
  }

  @Test
  void annotationsOfOtherPicturesAreNamed() {
    pictures("#.jpg");
    text("other#.xml", voc(100, 50));

    assertThatThrownBy(this::read).hasMessageContaining("no single picture for other0.xml");
  }
}
