package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.version.VersionErrors.invalid;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.tags.TagCells;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Labels as texts that mean the same in each version of a dataset: the name of a class, the sorted
 * names of tags, or a number. Equal labels have equal texts.
 */
public record LabelTexts(DatasetManifest manifest) {
  LabelKind kind() {
    return LabelKind.of(manifest.preparation());
  }

  public String of(Chunk chunk, int item) {
    return switch (kind()) {
      case CLASSES -> manifest.labels().get(chunk.label(item));
      case NUMBER -> Double.toString(chunk.labelValue(item, 0));
      case BOXES -> LabelType.of(manifest).text(chunk.labelOf(item));
      case TAGS ->
          joined(
              IntStream.range(0, manifest.classes())
                  .filter(tag -> chunk.labelValue(item, tag) > 0)
                  .mapToObj(manifest.labels()::get));
    };
  }

  /** Returns the classes that an item with this label counts for. */
  public List<String> classes(String label) {
    return switch (kind()) {
      case CLASSES -> List.of(label);
      case NUMBER -> manifest.labels();
      case BOXES -> manifest.labels().stream().filter(name -> BoxSet.counts(label, name)).toList();
      case TAGS -> TagCells.split(label);
    };
  }

  String renamed(String label, UnaryOperator<String> names) {
    return kind() == LabelKind.NUMBER ? label : joined(classes(label).stream().map(names));
  }

  /** Returns the values of a label, given the index of each class. */
  double[] values(String label, Map<String, Integer> indices) {
    if (kind() == LabelKind.NUMBER) {
      return new double[] {Double.parseDouble(label)};
    }
    if (kind() == LabelKind.CLASSES) {
      return new double[] {Objects.requireNonNull(indices.get(label))};
    }
    double[] tags = new double[indices.size()];
    classes(label).forEach(tag -> tags[Objects.requireNonNull(indices.get(tag))] = 1);
    return tags;
  }

  /** Reads what a person wrote as the label of an item; throws INVALID_REQUEST if it is none. */
  String parse(String written, String item) {
    if (kind() == LabelKind.NUMBER) {
      return Double.toString(number(written, item));
    }
    List<String> names =
        LabelType.of(manifest) instanceof TagSet tags
            ? TagCells.parse(written, tags.source().separator())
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
    return value;
  }

  private static String joined(Stream<String> names) {
    return names.distinct().sorted().collect(Collectors.joining(TagLabel.JOINER));
  }
}
