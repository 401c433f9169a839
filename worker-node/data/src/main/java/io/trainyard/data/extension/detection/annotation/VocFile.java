package io.trainyard.data.extension.detection.annotation;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.folder.BoxForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Reads the XML file of one picture in the format of Pascal VOC. */
final class VocFile implements XmlElements.Visitor {
  private static final String OBJECT = "/annotation/object";
  private static final String ATTRIBUTE = OBJECT + "/attributes/attribute/";
  private static final Pattern WANTED =
      Pattern.compile(
          "/annotation/(filename|size/(width|height)|object/(name|bndbox/[xy]m(in|ax)|rotation))");

  /** By the name of the element. The parts of an object, such as a hand, are not among them. */
  private final Map<String, String> values = new HashMap<>();

  private final List<DrawnBox> boxes = new ArrayList<>();
  private String attribute = "";
  private boolean complete;

  private VocFile() {}

  static Annotations readAll(AnnotationFiles files) throws IOException {
    Annotations all = new Annotations("Pascal VOC", files);
    all.read(files.named(".*\\.xml"), file -> new VocFile().read(file, all));
    return all;
  }

  private void read(ArchivePath file, Annotations all) throws IOException {
    XmlElements.read(all.files, file, "annotation", this);
    if (complete) {
      // The name inside the file is outdated once the files are renamed.
      boolean byOwnName = all.files.index.find(file.file(), file).isPresent();
      all.of(byOwnName ? file.file() : values.getOrDefault("filename", file.file()), file)
          .map(annotation -> annotation.sized(take("width"), take("height")))
          .ifPresent(annotation -> boxes.forEach(box -> all.add(annotation, box)));
    }
  }

  @Override
  public void end(String path, String text) {
    complete |= path.equals("/annotation");
    if (WANTED.matcher(path).matches()) {
      values.put(StringUtils.substringAfterLast(path, '/'), text);
    } else if (path.equals(ATTRIBUTE + "name")) {
      attribute = text;
    } else if (path.equals(ATTRIBUTE + "value") && attribute.equals("rotation")) {
      values.put(attribute, text);
    } else if (path.equals(OBJECT)) {
      String name = Objects.requireNonNullElse(values.remove("name"), "");
      boxes.add(
          DrawnBox.of(name, BoxForm.CORNERS, take("xmin"), take("ymin"), take("xmax"), take("ymax"))
              .turned(take("rotation")));
      Annotations.checkCount(boxes.size());
    }
  }

  private double take(String element) {
    return DrawnBox.number(values.remove(element));
  }
}
