package io.trainyard.data.array;

import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The pictures and labels of one split. Shapes tell pictures from labels, and names tell the split:
 * x_test, test_images and testX are test data, and x or arr_0 training data.
 */
record LabelledArrays(Split split, NpyArray pictures, PictureLayout layout, NpyArray labels) {
  private static final Pattern SPLIT_WORD =
      Pattern.compile("(train|test)(ing|set)?|val(idation|id|set)?|[^a-z0-9]");
  private static final Pattern LABEL = Pattern.compile("y|labels?|targets?|class(es)?");

  /**
   * Finds the splits of a file, the training data first. Other pictures without labels are left
   * out.
   *
   * @param label the name of an array of labels; null to detect them
   */
  static List<LabelledArrays> in(NpzFile file, @Nullable String label) {
    Map<Split, List<NpyArray>> bySplit = new EnumMap<>(Split.class);
    for (NpyArray array : file.arrays()) {
      bySplit.computeIfAbsent(splitOf(array), split -> new ArrayList<>()).add(array);
    }
    List<LabelledArrays> found = new ArrayList<>();
    bySplit.forEach(
        (split, arrays) -> find(file, split, arrays, label, found.isEmpty()).ifPresent(found::add));
    if (found.isEmpty()) {
      throw file.withoutPictures(file.arrays());
    }
    return found;
  }

  private static Optional<LabelledArrays> find(
      NpzFile file, Split split, List<NpyArray> arrays, @Nullable String label, boolean needed) {
    List<NpyArray> pictures = arrays.stream().filter(array -> layoutOf(array).isPresent()).toList();
    if (pictures.size() > 1) {
      throw file.refusal(
          "has several arrays of pictures, and their names do not say which are for training and which for the test: %s."
              .formatted(NpzFile.list(pictures)));
    } else if (pictures.isEmpty()) {
      // Otherwise, the test pictures would be trained on in place of training data that is
      // unusable.
      if (needed
          && arrays.stream().anyMatch(array -> LABEL.matcher(stem(array.name())).matches())) {
        throw file.withoutPictures(arrays);
      }
      return Optional.empty();
    }
    NpyArray found = pictures.get(0);
    List<NpyArray> others = arrays.stream().filter(array -> !array.equals(found)).toList();
    if (others.isEmpty() && !needed) {
      return Optional.empty();
    }
    NpyArray labels = labelsOf(file, found, others, label);
    return layoutOf(found).map(layout -> new LabelledArrays(split, found, layout, labels));
  }

  private static NpyArray labelsOf(
      NpzFile file, NpyArray pictures, List<NpyArray> others, @Nullable String label) {
    Predicate<String> isLabel = label == null ? LABEL.asMatchPredicate() : stem(label)::equals;
    List<NpyArray> named =
        others.stream().filter(array -> isLabel.test(stem(array.name()))).toList();
    // Another array must not stand in for labels that are named, but do not fit.
    List<NpyArray> asked = named.isEmpty() && label == null ? others : named;
    List<NpyArray> fitting =
        asked.stream().filter(array -> LabelArray.fits(array, pictures.length())).toList();
    if (fitting.size() == 1) {
      return fitting.get(0);
    } else if (fitting.size() > 1 || (label != null && named.isEmpty() && !others.isEmpty())) {
      throw DatasetErrors.invalidOption(
          "label",
          "Name the array of %s that labels %s with the option label (--label). There is %s."
              .formatted(file.name(), pictures.name(), NpzFile.list(others)));
    }
    file.refuseObjects(asked);
    throw file.refusal(
        "has no array with one label for each picture of %s%s."
            .formatted(
                pictures.withShape(), asked.isEmpty() ? "" : ", but " + NpzFile.list(asked)));
  }

  static Optional<PictureLayout> layoutOf(NpyArray array) {
    return PictureLayout.ofSeveral(array.shape()).filter(layout -> array.type().isNumber());
  }

  private static Split splitOf(NpyArray array) {
    return SplitName.of(array.name().replaceAll("(?i)^[xy]|[xy]$", "_")).orElse(Split.TRAINING);
  }

  /** Returns the name without its split, so that y_train and y_test give the same. */
  private static String stem(String name) {
    return SPLIT_WORD.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  LabelledArrays as(Split other) {
    return new LabelledArrays(other, pictures, layout, labels);
  }
}
