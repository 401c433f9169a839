package io.trainyard.data.tags;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedPool;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The tags of staged items. A reader stages all items in one class, and lets this replace the
 * labels of the result. Takes four bytes of memory for an item and two for each of its tags. One
 * thread adds.
 */
public final class StagedTags {
  /** With fewer items, the test data seldom has even one. */
  private static final int MIN_ITEMS = 5;

  private static final int MAX_NAMED = 10;

  private final TagLabel label;
  private final ClassNumbering numbering = new ClassNumbering();
  private final Map<Split, Part> parts = new EnumMap<>(Split.class);

  private static final class Part {
    /** The numbers of the tags of all items, in the order of appearance. */
    private final StringBuilder tags = new StringBuilder();

    private int[] starts = new int[1];
    private int items;

    private void endItem() {
      if (++items == starts.length) {
        starts = Arrays.copyOf(starts, 2 * items);
      }
      starts[items] = tags.length();
    }

    private IntStream tagsOf(int item) {
      // Spellings that were merged repeat a number.
      return tags.substring(starts[item], starts[item + 1]).chars().distinct();
    }
  }

  /**
   * @param merge whether similar names are one tag
   */
  public StagedTags(TagLabel label, boolean merge) {
    this.label = label;
    numbering.mergeSimilar(merge);
  }

  public TagLabel label() {
    return label;
  }

  /**
   * Notes the tags of the next item of a split, and returns the class to stage it in.
   *
   * @param joined valid names of classes with {@link TagLabel#JOINER} between them
   */
  public String add(Split split, String joined) {
    Part part = part(split);
    try {
      TagCells.split(joined).forEach(tag -> part.tags.append((char) numbering.numberOf(tag)));
    } catch (TrainyardException tooManyClasses) {
      throw DatasetErrors.invalidOption(
          "label", ReasonCode.TOO_MANY_TAGS, column(), ClassNumbering.MAX_CLASSES);
    }
    part.endItem();
    return "tags";
  }

  public static boolean areValid(String joined) {
    return TagCells.split(joined).stream().allMatch(ClassNumbering::isValidName);
  }

  /** Call it after the last item. */
  public StagedPool.Tags ofItems() {
    List<String> names = numbering.sortedNames();
    int[] positions = numbering.sortedPositions();
    return (split, item) ->
        part(split)
            .tagsOf(item)
            .mapToObj(tag -> names.get(positions[tag]))
            .collect(Collectors.toSet());
  }

  private String column() {
    return Words.printable(label.column());
  }

  /** Gives the staged items their tags. Throws INVALID_DATASET if there is nothing to train on. */
  public ParsedDataset applyTo(ParsedDataset staged) {
    List<String> names = numbering.sortedNames();
    int[] positions = numbering.sortedPositions();
    ParsedDataset.OfItem<IntStream> tags =
        (split, item) -> part(split).tagsOf(item).map(tag -> positions[tag]);
    ClassCounts balance = staged.count(names, tags);
    long[] training = balance.training();
    if (Arrays.stream(training).filter(count -> count > 0).count() < 2) {
      throw DatasetErrors.invalidOption("label", ReasonCode.TOO_FEW_TAGS, column());
    }
    List<String> warnings = new ArrayList<>(numbering.warnings());
    List<String> rare =
        IntStream.range(0, names.size())
            .filter(tag -> training[tag] < MIN_ITEMS)
            .mapToObj(names::get)
            .toList();
    if (!rare.isEmpty()) {
      warnings.add(ImportNote.RARE_TAGS.sentence(MIN_ITEMS, Words.some(rare, MAX_NAMED)));
    }
    return staged.relabelled(
        balance,
        new LabelCodec.Tags(names.size()),
        (split, item) -> flags(tags.of(split, item), names.size()),
        warnings);
  }

  private static double[] flags(IntStream tags, int all) {
    double[] values = new double[all];
    tags.forEach(tag -> values[tag] = 1);
    return values;
  }

  private Part part(Split split) {
    return parts.computeIfAbsent(split, none -> new Part());
  }
}
