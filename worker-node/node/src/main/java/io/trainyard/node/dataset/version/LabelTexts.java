package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.version.VersionErrors.invalid;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.data.DataKinds;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.tags.TagCells;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works with the {@link LabelType#exactText} of labels: the name of a class, the sorted names of
 * tags, a number, or boxes.
 */
record LabelTexts(DatasetManifest manifest) {
  LabelKind kind() {
    return LabelKind.of(manifest.preparation());
  }

  /** Returns the classes that an item with this label counts for. */
  List<String> classes(String label) {
    if (!kind().hasClasses()) {
      return manifest.labels();
    }
    if (kind().hasBoxes()) {
      return NamedBoxes.parse(label).objects().toList();
    }
    return kind().isList() ? TagCells.split(label) : List.of(label);
  }

  String renamed(String label, UnaryOperator<String> names) {
    if (kind().hasBoxes()) {
      return NamedBoxes.parse(label).renamed(names).text();
    }
    return kind().hasClasses() ? joined(classes(label).stream().map(names)) : label;
  }

  /** Returns the values of a label, given the index of each class. Not for boxes. */
  double[] values(String label, Map<String, Integer> indices) {
    if (!kind().hasClasses()) {
      return new double[] {Double.parseDouble(label)};
    }
    if (kind().isOneClass()) {
      return new double[] {Objects.requireNonNull(indices.get(label))};
    }
    double[] tags = new double[indices.size()];
    classes(label).forEach(tag -> tags[Objects.requireNonNull(indices.get(tag))] = 1);
    return tags;
  }

  /** Reads what a person wrote as the label of an item; throws INVALID_REQUEST if it is none. */
  String parse(String written, String item) {
    if (!kind().hasClasses()) {
      return Double.toString(number(written, item));
    }
    List<String> names =
        kind().isList()
            ? TagCells.parse(written, LabelType.of(manifest).separator())
            : List.of(written.strip());
    if (!names.stream().allMatch(ClassNumbering::isValidName)) {
      throw invalid("label", "The label of %s must have 1 to 80 printable characters.", item);
    }
    return joined(names.stream());
  }

  private double number(String written, String item) {
    double point = CellParser.of(NumericColumnFormat.DECIMAL_POINT).parse(written.strip());
    double comma = CellParser.of(NumericColumnFormat.DECIMAL_COMMA).parse(written.strip());
    boolean commas = written.contains(",") && DataKinds.of(manifest).prefersDecimalComma();
    double value = Double.isNaN(point) || (commas && !Double.isNaN(comma)) ? comma : point;
    if (!(Math.abs(value) <= NumberLabel.MAX_VALUE)) {
      throw invalid("label", "The label of %s must be a number, not \"%s\".", item, written);
    }
    Unit unit = Unit.ofLabel(manifest.preparation());
    unit.check(manifest.labels().get(0), written, ErrorCode.INVALID_REQUEST);
    return unit.convert(value, Unit.signOf(written));
  }

  private static String joined(Stream<String> names) {
    return names.distinct().sorted().collect(Collectors.joining(TagLabel.JOINER));
  }
}
