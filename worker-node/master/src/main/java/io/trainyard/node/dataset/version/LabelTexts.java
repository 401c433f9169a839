package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.invalid;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.StagedNumberLabels;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.tags.TagCells;
import io.trainyard.engine.targets.Target;
import io.trainyard.node.dataset.DatasetPublisher;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How a new version treats the labels of one kind. A label is its {@link LabelType#exactText} here,
 * because the indices of classes differ between versions.
 */
sealed interface LabelTexts {
  static LabelTexts of(DatasetManifest manifest) {
    LabelType type = LabelType.of(manifest);
    return switch (type.kind()) {
      case CLASSES -> new Classes();
      case NUMBER -> new Numbers(manifest, type.numberScale().orElseThrow());
      case TAGS -> new Tags(manifest, type.separator());
      case BOXES -> new Boxes();
    };
  }

  /** Returns the classes that an item with this label counts for. */
  List<String> classes(String label);

  /** Reads what a person wrote as the label of an item; throws INVALID_REQUEST if it is none. */
  String parse(String written, String item);

  default String renamed(String label, UnaryOperator<String> names) {
    return joined(classes(label).stream().map(names));
  }

  /** Returns the label that a person has confirmed, with the new names of its classes. */
  default String confirmed(String label, UnaryOperator<String> names) {
    return renamed(label, names);
  }

  /** Returns the label as it is written into the cells of a row. */
  default String cell(String label) {
    return label;
  }

  /** Returns the part of a label that a near copy of its item has, too. */
  default String sharedByCopies(String label) {
    return label;
  }

  default Comparator<String> order() {
    return Comparator.naturalOrder();
  }

  /** Throws INVALID_REQUEST if a class cannot be renamed to this name. */
  default void checkName(String old, String name) {
    if (!ClassNumbering.isValidName(name)) {
      throw invalid(
          "classes", "The new name of \"%s\" must have 1 to 80 printable characters.", old);
    }
  }

  /** Reads the new items of a request, and returns notes for the user. */
  default List<String> add(
      VersionPlan plan,
      AddedItems added,
      List<Addition> additions,
      List<UploadedFile> files,
      Path scratch)
      throws IOException {
    return new AdditionReader(plan, added).read(additions, files, scratch);
  }

  /** Returns the codec that can store the labels of a new version. */
  default LabelCodec codec(LabelCodec stored, VersionLayout layout) {
    return stored.withClasses(layout.classes());
  }

  /** Returns the preparation that fits the labels of a new version, and adds its warnings. */
  default Preparation preparation(Preparation stored, VersionLayout layout, List<String> warnings) {
    return stored;
  }

  /** Returns the strata by which the items of version 1 were divided into folds. */
  default int[] strata(Target target, int items, IntFunction<double[]> labels) {
    return target.strata(items, labels);
  }

  private static String joined(Stream<String> names) {
    return names.distinct().sorted().collect(Collectors.joining(TagLabel.JOINER));
  }

  private static String checked(List<String> names, String item) {
    if (!names.stream().allMatch(ClassNumbering::isValidName)) {
      throw invalid("label", "The label of %s must have 1 to 80 printable characters.", item);
    }
    return joined(names.stream());
  }

  /** A label is the name of a class. */
  record Classes() implements LabelTexts {
    @Override
    public List<String> classes(String label) {
      return List.of(label);
    }

    @Override
    public String parse(String written, String item) {
      return checked(List.of(written.strip()), item);
    }
  }

  /** A label is the sorted names of its tags. */
  record Tags(DatasetManifest manifest, String separator) implements LabelTexts {
    @Override
    public List<String> classes(String label) {
      return TagCells.split(label);
    }

    @Override
    public String parse(String written, String item) {
      return checked(TagCells.parse(written, separator), item);
    }

    @Override
    public void checkName(String old, String name) {
      LabelTexts.super.checkName(old, name);
      if (name.contains(TagLabel.JOINER)) {
        throw invalid("classes", "The new name of the tag \"%s\" must not contain |.", old);
      }
    }

    /** Which tag is the rarest depends on the items that the folds share. */
    @Override
    public int[] strata(Target target, int items, IntFunction<double[]> labels) {
      int[] strata = target.strata(items, labels);
      if (DatasetPublisher.foldsLearnAll(
              manifest.preparation(), manifest.testDrawn() != null, items, manifest.classes())
          == null) {
        int[] pooled = target.strata((int) (items - manifest.test().items()), labels);
        System.arraycopy(pooled, 0, strata, 0, pooled.length);
      }
      return strata;
    }
  }

  /** A label is a number with all its digits. */
  record Numbers(DatasetManifest manifest, NumberLabel scale) implements LabelTexts {
    @Override
    public List<String> classes(String label) {
      return manifest.labels();
    }

    @Override
    public String parse(String written, String item) {
      double point = CellParser.of(NumericColumnFormat.DECIMAL_POINT).parse(written.strip());
      double comma = CellParser.of(NumericColumnFormat.DECIMAL_COMMA).parse(written.strip());
      boolean commas = written.contains(",") && DataKinds.of(manifest).prefersDecimalComma();
      double value = Double.isNaN(point) || (commas && !Double.isNaN(comma)) ? comma : point;
      if (!(Math.abs(value) <= NumberLabel.MAX_VALUE)) {
        throw invalid("label", "The label of %s must be a number, not \"%s\".", item, written);
      }
      Unit unit = Unit.ofLabel(manifest.preparation());
      unit.check(manifest.labels().get(0), written, ErrorCode.INVALID_REQUEST);
      return Double.toString(unit.convert(value, Unit.signOf(written)));
    }

    @Override
    public String renamed(String label, UnaryOperator<String> names) {
      return label;
    }

    @Override
    public String cell(String label) {
      return scale.textOf(Double.parseDouble(label));
    }

    @Override
    public String sharedByCopies(String label) {
      return "";
    }

    @Override
    public Comparator<String> order() {
      return Comparator.comparingDouble(Double::parseDouble);
    }

    @Override
    public void checkName(String old, String name) {
      throw invalid("classes", "The label of this dataset is a number, so it has no classes.");
    }

    @Override
    public Preparation preparation(
        Preparation stored, VersionLayout layout, List<String> warnings) {
      double[] values =
          LongStream.range(0, layout.items())
              .mapToDouble(at -> layout.labelValues(at)[0])
              .toArray();
      return stored.withNumberLabel(
          StagedNumberLabels.refit(
              manifest.labels().get(0), scale, values, layout.size(Split.TRAINING), warnings));
    }
  }

  /** A label is the text of {@link NamedBoxes}. Only a labelling tool can change it. */
  record Boxes() implements LabelTexts {
    @Override
    public List<String> classes(String label) {
      return NamedBoxes.parse(label).objects().toList();
    }

    @Override
    public String parse(String written, String item) {
      throw BoxRefusal.LABEL.of();
    }

    @Override
    public String confirmed(String label, UnaryOperator<String> names) {
      throw BoxRefusal.LABEL.of();
    }

    @Override
    public String renamed(String label, UnaryOperator<String> names) {
      return NamedBoxes.parse(label).renamed(names).text();
    }

    @Override
    public String sharedByCopies(String label) {
      return "";
    }

    @Override
    public List<String> add(
        VersionPlan plan,
        AddedItems added,
        List<Addition> additions,
        List<UploadedFile> files,
        Path scratch)
        throws IOException {
      return new BoxAdditions(plan, added).read(additions, files, scratch);
    }

    /** Labels grow if a picture needs it. They never shrink, because that changes all chunks. */
    @Override
    public LabelCodec codec(LabelCodec stored, VersionLayout layout) {
      if (IntStream.range(0, layout.size(Split.TRAINING))
          .allMatch(at -> classes(layout.labelText(at)).isEmpty())) {
        throw BoxRefusal.NONE_TO_TRAIN.of();
      }
      return new LabelCodec.Floats(
          LongStream.range(0, layout.items())
              .mapToInt(at -> layout.unpaddedValues(at).length)
              .reduce(stored.values(), Math::max));
    }
  }
}
