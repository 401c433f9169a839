package io.trainyard.data.extension.detection.annotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Writes pictures of 100 x 50 pixels with annotations, and reads them as an upload is read. */
abstract class AnnotatedFixture {
  static final int PICTURES = 6;

  /** The box that {@link #voc} and most tests give a picture, as {@link #boxes} shows it. */
  static final String NUT = "nut 10 20 40 60";

  final Map<String, byte[]> files = new LinkedHashMap<>();
  @TempDir Path folder;

  /** In names, # stands for the number of the picture. */
  void pictures(String name) {
    for (int i = 0; i < PICTURES; i++) {
      files.put(name.replace("#", "" + i), noise());
    }
  }

  byte[] noise() {
    BufferedImage picture = new BufferedImage(100, 50, BufferedImage.TYPE_INT_RGB);
    picture.setRGB(0, 0, 100, 50, new Random(files.size()).ints(5000).toArray(), 0, 100);
    return PictureArchiveBuilder.jpeg(picture);
  }

  /** Writes a file for each picture, or one that repeats its parts between « and » for each. */
  void text(String name, String content) {
    for (int i = 0; i < PICTURES; i++) {
      String whole =
          Pattern.compile("(?s)«(.*?)»(,?)")
              .matcher(content)
              .replaceAll(part -> Matcher.quoteReplacement(repeated(part.group(1), part.group(2))));
      files.put(name.replace("#", "" + i), whole.replace("#", "" + i).getBytes(UTF_8));
    }
  }

  private static String repeated(String part, String separator) {
    return IntStream.range(0, PICTURES)
        .mapToObj(i -> part.replace("#", "" + i))
        .collect(Collectors.joining(separator));
  }

  static String voc(int width, int height) {
    return "<annotation><size><width>%d</width><height>%d</height></size><object><name>nut</name>"
            .formatted(width, height)
        + "<bndbox><xmin>10</xmin><ymin>10</ymin><xmax>40</xmax><ymax>30</ymax></bndbox></object></annotation>";
  }

  /** Returns a COCO file in which each picture has these annotations. Quotes may be single. */
  static String coco(String... annotations) {
    return "{'images':[«{'id':#,'file_name':'#.jpg','width':100,'height':50}»,],'annotations':[«"
        + Stream.of(annotations)
            .map(fields -> "{'image_id':#,'category_id':1," + fields + "}")
            .collect(Collectors.joining(","))
        + "»,],'categories':[{'id':1,'name':'nut'}]}";
  }

  static List<ImportNote> notes(ParsedDataset dataset) {
    return dataset.warnings().stream()
        .flatMap(note -> ImportNote.find(note).stream())
        .map(ImportNote.Found::note)
        .toList();
  }

  DatasetFile archive() throws IOException {
    PictureArchiveBuilder zip = new PictureArchiveBuilder();
    files.forEach(zip::add);
    return DatasetFile.of(
        Files.write(Files.createTempFile(folder, "export", ".zip"), zip.zip()), "export.zip");
  }

  /** Takes names and values of options in turn. */
  ParsedDataset read(String... options) throws IOException {
    return read(Optional.empty(), options);
  }

  ParsedDataset read(Optional<DatasetFile> test, String... options) throws IOException {
    Map<String, String> fields = new HashMap<>(Map.of("resize", "56x56"));
    for (int i = 0; i < options.length; i += 2) {
      fields.put(options[i], options[i + 1]);
    }
    fields.remove("resize", "");
    return DataKinds.read(
        new Upload(
            Upload.SentAs.ARCHIVE,
            archive(),
            test,
            UploadOptions.of(fields),
            folder,
            new StagingLimits(1 << 28, () -> {})));
  }

  /** Returns the boxes of a training picture in percent of it. */
  static String boxes(ParsedDataset dataset, int item) throws IOException {
    PictureBoxes label = PictureBoxes.ofLabel(dataset.training().labelValues(item));
    List<String> texts = new ArrayList<>();
    for (ClassBox box : label.boxes()) {
      BoundingBox at = box.bounds().mapped(label.picture(), new BoundingBox(0, 0, 100, 100));
      texts.add(
          "%s %d %d %d %d"
              .formatted(
                  dataset.balance().names().get(box.classIndex()),
                  Math.round(at.xmin()),
                  Math.round(at.ymin()),
                  Math.round(at.xmax()),
                  Math.round(at.ymax())));
    }
    return String.join(", ", texts);
  }
}
