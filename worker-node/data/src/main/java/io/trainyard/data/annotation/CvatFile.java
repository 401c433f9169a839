package io.trainyard.data.annotation;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the XML file that CVAT exports as "CVAT for images". */
final class CvatFile implements XmlElements.Visitor {
  private static final Pattern SEPARATOR = Pattern.compile("[,;]");

  private final Annotations all;
  private final ArchivePath file;
  private Optional<Annotation> picture = Optional.empty();

  private CvatFile(Annotations all, ArchivePath file) {
    this.all = all;
    this.file = file;
  }

  static Annotations readAll(AnnotationFiles files) throws IOException {
    Annotations all = new Annotations("CVAT XML", files);
    all.read(
        files.named(".*\\.xml"),
        file -> XmlElements.read(files, file, "annotations", new CvatFile(all, file)));
    return all;
  }

  @Override
  public void start(String path, UnaryOperator<String> attributes) {
    ToDoubleFunction<String> number = name -> DrawnBox.number(attributes.apply(name));
    switch (path) {
      case "/annotations/image" ->
          picture =
              all.of(attributes.apply("name"), file)
                  .map(
                      own ->
                          own.sized(number.applyAsDouble("width"), number.applyAsDouble("height")));
      case "/annotations/image/box" -> {
        BoundingBox box =
            BoxForm.CORNERS.of(Stream.of("xtl", "ytl", "xbr", "ybr").mapToDouble(number).toArray());
        double x = box.xmin() + box.width() / 2;
        double y = box.ymin() + box.height() / 2;
        add(attributes, DrawnBox.aroundTurned(box, number.applyAsDouble("rotation"), x, y));
      }
      case "/annotations/image/polygon" ->
          add(
              attributes,
              DrawnBox.around(
                  SEPARATOR
                      .splitAsStream(attributes.apply("points"))
                      .mapToDouble(DrawnBox::number)
                      .toArray()));
      default -> {}
    }
  }

  private void add(UnaryOperator<String> attributes, BoundingBox bounds) {
    picture.ifPresent(own -> all.add(own, new DrawnBox(attributes.apply("label"), bounds)));
  }
}
