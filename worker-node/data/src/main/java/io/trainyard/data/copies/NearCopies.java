package io.trainyard.data.copies;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.origin.OriginFile;
import io.trainyard.data.split.DuplicateItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.io.function.IOFunction;

/**
 * The altered copies among the items of an upload, by their names and their content, and the
 * warnings about them.
 */
public record NearCopies(StagedPool pool, Sketcher sketcher) {
  /** Each class needs a group for each of training, validation and test. */
  static final int MIN_GROUPS = 3;

  /** What Edge Impulse, Roboflow, Augmentor and many scripts put after the name of the original. */
  private static final Pattern COPY_MARK =
      Pattern.compile(
          "(?i)(\\.s\\d+|\\.rf\\.\\p{XDigit}{32}|\\.\\w{3,4}_\\p{XDigit}{8}-[\\p{XDigit}-]{27}|(?<=\\d)[_-]aug(mented)?[_-]?\\d*)$");

  /**
   * Joins groups that have near copies, unless the user wants a random split, and adds the
   * warnings.
   */
  public int[] joinedWith(int[] known, int[] equal, HoldOut holdOut, List<DataWarning> warnings)
      throws IOException {

    int[] named = byName();
    int[] alike = new CopiesByContent(pool.size(), this::read, sketcher).groups(classes(equal));
    int[] sure = keepingClassesSplittable(known, named);
    int[] all = keepingClassesSplittable(sure, alike);
    // A few false links between large groups, such as speakers, would chain them all together.
    boolean large = Groups.count(sure) * CopiesByContent.MAX_COPIES < sure.length;
    boolean chained = large && !Shares.isHalfOrMore(Groups.count(all), Groups.count(sure));
    int[] groups = holdOut.kind() == SplitKind.RANDOM ? known : chained ? sure : all;
    warnings.addAll(
        warnings(chained ? named : Groups.joined(named, alike), known, groups, holdOut));
    return groups;
  }

  /**
   * Groups the items of a dataset and those that a version adds. Likely copies always count,
   * because a few added ones would not stand out from chance.
   *
   * @param classes the items to compare with each other
   * @param content must be thread-safe
   */
  public static int[] among(
      List<String> files,
      IntUnaryOperator labels,
      Collection<List<Integer>> classes,
      IOFunction<Integer, ByteBuffer> content,
      Sketcher sketcher)
      throws IOException {
    return Groups.joined(
        byName(files, labels),
        new CopiesByContent(files.size(), content, sketcher).likelyGroups(classes));
  }

  private ByteBuffer read(int item) throws IOException {
    ByteBuffer content = pool.buffer();
    pool.readInputs(item, content);
    return content;
  }

  private List<DataWarning> warnings(int[] copies, int[] before, int[] after, HoldOut holdOut)
      throws IOException {
    int test = pool.firstTest();
    IntPredicate unknown = item -> before[item] != before[copies[item]];
    IntPredicate apart = item -> after[item] != after[copies[item]];
    ImportNote whyApart =
        holdOut.kind() == SplitKind.RANDOM
            ? ImportNote.NEAR_COPIES_APART
            : ImportNote.FEW_DIFFERENT_ITEMS;
    DuplicateItems found = new DuplicateItems(pool, copies, "");
    return Stream.of(
            found.warning(ImportNote.NEAR_COPIES, 0, test, unknown.and(apart.negate()), items -> 0),
            found.warning(whyApart, 0, test, apart, items -> 0),
            found.warning(
                ImportNote.NEAR_COPIES_TESTED,
                test,
                pool.size(),
                unknown.and(item -> copies[item] < test),
                items -> 0))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Copies share their class or tags. Equal items count once. */
  private Collection<List<Integer>> classes(int[] equal) {
    return IntStream.range(0, pool.size())
        .filter(item -> equal[item] == item)
        .boxed()
        .collect(Collectors.groupingBy(item -> List.of(pool.label(item), pool.tagsOf(item))))
        .values();
  }

  /** Groups files whose names differ only by the mark of a copy. */
  private int[] byName() throws IOException {
    List<String> files = new ArrayList<>();
    for (OriginFile part : pool.origins()) {
      files.addAll(part.files());
    }
    return byName(files, pool::label);
  }

  private static int[] byName(List<String> files, IntUnaryOperator labels) {
    long[] keys = new long[files.size()];
    Set<Long> copied = new HashSet<>();
    for (int item = 0; item < keys.length; item++) {
      // Only Roboflow spreads the copies of one original over folders.
      String file = files.get(item);
      Matcher mark =
          COPY_MARK.matcher(
              file.contains(".rf.")
                  ? FilenameUtils.getBaseName(file)
                  : FilenameUtils.removeExtension(file));
      keys[item] =
          mark.replaceFirst("")
              .chars()
              .asLongStream()
              .reduce(labels.applyAsInt(item) + 1, SeedMixer::mix);
      if (mark.reset().find()) {
        copied.add(keys[item]);
      }
    }
    Arrays.setAll(keys, item -> copied.contains(keys[item]) ? keys[item] : item);
    return Groups.byKey(keys);
  }

  /** Adds further copies, except in a class that would be left with too few groups. */
  private int[] keepingClassesSplittable(int[] known, int[] further) {
    int[] all = Groups.joined(known, further);
    Map<Integer, Set<Integer>> groupsOfClass = new HashMap<>();
    IntStream.range(0, pool.unsplit())
        .forEach(item ->
            groupsOfClass
                .computeIfAbsent(pool.label(item), label -> new HashSet<>())
                .add(all[item]));
    return Groups.joined(
        known,
        IntStream.range(0, all.length)
            .map(item ->
                groupsOfClass.getOrDefault(pool.label(item), Set.of()).size() < MIN_GROUPS
                    ? item
                    : further[item])
            .toArray());
  }
}
