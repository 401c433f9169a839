package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.engine.targets.ItemPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the pictures in which a detector errs most. The model file stores them. */
record MistakeGallery(List<String> classNames) {
  /** The gallery ends with the picture that exceeds this, which keeps it below a megabyte. */
  private static final int MAX_BOXES = 5000;

  private static final double ROUNDING = 1e4;

  ItemPage of(List<ItemPosition> positions, List<MatchedPicture> pictures) {
    int[] mistakes =
        pictures.stream()
            .mapToInt(picture -> picture.objects() - picture.found() + picture.invented())
            .toArray();
    List<Integer> worst =
        IntStream.range(0, mistakes.length)
            .filter(i -> mistakes[i] > 0)
            .boxed()
            .sorted(Comparator.comparingInt(i -> -mistakes[i]))
            .limit(Assessment.MAX_ITEMS)
            .toList();
    List<AssessedItem> items = new ArrayList<>();
    for (int at = 0, boxes = 0; at < worst.size() && boxes < MAX_BOXES; at++) {
      MatchedPicture picture = pictures.get(worst.get(at));
      items.add(describe(positions.get(worst.get(at)), picture));
      boxes += picture.objects() + picture.invented();
    }
    return ItemPage.of(items);
  }

  private AssessedItem describe(ItemPosition position, MatchedPicture picture) {
    Stream<ObjectBox> predicted =
        picture.matches().stream()
            .map(match ->
                shown(
                    match.box(),
                    rounded(match.box().probability()),
                    match.isHit() ? ObjectBox.FOUND : ObjectBox.INVENTED));
    Stream<ObjectBox> missed =
        picture.missed().stream().map(object -> shown(object, null, ObjectBox.MISSED));
    return new AssessedItem(
        position.place(),
        BoxSet.countsOf(picture.label().boxes().stream().map(this::nameOf)),
        BoxSet.countsOf(picture.matches().stream().map(match -> nameOf(match.box()))),
        /* probability= */ null,
        /* similar= */ List.of(),
        Stream.concat(predicted, missed).toList());
  }

  private ObjectBox shown(ClassBox box, @Nullable Double probability, String outcome) {
    BoundingBox at = box.bounds();
    return new ObjectBox(
        nameOf(box),
        probability,
        rounded(at.xmin()),
        rounded(at.ymin()),
        rounded(at.xmax()),
        rounded(at.ymax()),
        outcome);
  }

  private String nameOf(ClassBox box) {
    return classNames.get(box.classIndex());
  }

  private static double rounded(double fraction) {
    return Math.round(fraction * ROUNDING) / ROUNDING;
  }
}
