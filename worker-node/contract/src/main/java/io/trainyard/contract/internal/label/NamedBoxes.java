package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The boxes of a picture with the names of their classes, whose indices vary by version. */
public record NamedBoxes(PictureBoxes label, List<String> names) {
  public static NamedBoxes parse(String text) {
    try {
      return Json.read(text.getBytes(StandardCharsets.UTF_8), NamedBoxes.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lists only the names in use, so that equal boxes give equal texts. */
  public String text() {
    Stream<ClassBox> all = Stream.concat(label.boxes().stream(), label.crowds().stream());
    List<String> own = all.map(this::nameOf).distinct().toList();
    return Json.text(new NamedBoxes(numbered(own::indexOf), own));
  }

  public String nameOf(ClassBox box) {
    return names.get(box.classIndex());
  }

  /** Returns the class of each object. */
  public Stream<String> objects() {
    return label.boxes().stream().map(this::nameOf);
  }

  public NamedBoxes renamed(UnaryOperator<String> newName) {
    return new NamedBoxes(label, names.stream().map(newName).toList());
  }

  /** Returns the label with these indices for the names, without the boxes that get -1. */
  public PictureBoxes numbered(ToIntFunction<String> index) {
    return label.renumbered(own -> index.applyAsInt(names.get(own)));
  }
}
