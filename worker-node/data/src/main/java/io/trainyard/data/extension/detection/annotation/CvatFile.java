package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.folder.BoxForm;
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
                  .map(own ->
                      own.sized(number.applyAsDouble("width"), number.applyAsDouble("height")));
      case "/annotations/image/box" -> {
        double[] corners = Stream.of("xtl", "ytl", "xbr", "ybr").mapToDouble(number).toArray();
        DrawnBox box = DrawnBox.of("", BoxForm.CORNERS, corners);
        add(attributes, box.turned(number.applyAsDouble("rotation")).bounds());
      }
      case "/annotations/image/mask" ->
          add(
              attributes,
              BoxForm.CORNER_AND_SIZE.of(
                  Stream.of("left", "top", "width", "height").mapToDouble(number).toArray()));
      case "/annotations/image/ellipse" ->
          add(
              attributes,
              aroundEllipse(
                  Stream.of("cx", "cy", "rx", "ry", "rotation").mapToDouble(number).toArray()));
      case "/annotations/image/polygon" ->
          add(
              attributes,
              DrawnBox.around(
                  SEPARATOR
                      .splitAsStream(attributes.apply("points"))
                      .mapToDouble(DrawnBox::number)
                      .toArray()));
      case "/annotations/image/points",
          "/annotations/image/polyline",
          "/annotations/image/cuboid",
          "/annotations/image/skeleton" ->
          picture.ifPresent(own -> all.mark(own, attributes.apply("label")));
      default -> {}
    }
  }

  private static BoundingBox aroundEllipse(double[] n) {
    double angle = Double.isNaN(n[4]) ? 0 : Math.toRadians(n[4]);
    double cos = 2 * Math.cos(angle);
    double sin = 2 * Math.sin(angle);
    return BoxForm.CENTRE_AND_SIZE.of(
        n[0], n[1], Math.hypot(n[2] * cos, n[3] * sin), Math.hypot(n[2] * sin, n[3] * cos));
  }

  private void add(UnaryOperator<String> attributes, BoundingBox bounds) {
    picture.ifPresent(own -> all.add(own, DrawnBox.ofObject(attributes.apply("label"), bounds)));
  }
}
