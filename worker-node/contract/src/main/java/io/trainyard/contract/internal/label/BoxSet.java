package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Each picture has any number of boxes of these classes, also none. */
public record BoxSet(List<String> names, BoxLabel source) implements LabelType {
  /** Returns a text such as "3 fish, 1 shark", with the most frequent name first. */
  public static String countsOf(Stream<String> names) {
    return names
        .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }

  @Override
  public LabelKind kind() {
    return LabelKind.BOXES;
  }

  @Override
  public IntStream classesOf(double[] label) {
    return PictureBoxes.ofLabel(label).boxes().stream().mapToInt(ClassBox::classIndex);
  }

  @Override
  public ItemSample annotated(ItemSample sample, double[] label) {
    List<ObjectBox> boxes =
        PictureBoxes.ofLabel(label).boxes().stream()
            .map(box -> ObjectBox.of(names.get(box.classIndex()), null, box.bounds()))
            .toList();
    return new ItemSample(
        sample.label(), sample.png(), null, null, null, null, null, null, null, boxes);
  }

  /** People must be able to judge small boxes, so there are fewer pictures, and larger ones. */
  @Override
  public SampleSize sampleSize() {
    return new SampleSize(12, 256, Integer.MAX_VALUE);
  }

  @Override
  public String shorten(String exactText) {
    return countsOf(NamedBoxes.parse(exactText).objects());
  }

  @Override
  public boolean fits(DatasetManifest manifest) {
    Integer values = manifest.labelFloats();
    List<Integer> shape = manifest.itemShape();
    boolean coloured = shape.size() == 3 && shape.get(2) == 3;
    return values != null
        && coloured
        && IntStream.rangeClosed(1, PredictedObjects.MAX_BOXES)
            .map(PictureBoxes::valuesFor)
            .anyMatch(values::equals);
  }

  @Override
  public Optional<String> fault(double[] label) {
    PictureBoxes picture = PictureBoxes.ofLabel(label);
    if (!isInItem(picture.picture())) {
      return Optional.of("a picture lies outside its item");
    }
    return Stream.concat(picture.boxes().stream(), picture.crowds().stream())
        .filter(box ->
            box.classIndex() < 0 || box.classIndex() >= names.size() || !isInItem(box.bounds()))
        .findAny()
        .map(box -> "a box is impossible");
  }

  /** Rounding may put an edge just outside. */
  private static boolean isInItem(BoundingBox box) {
    return box.iou(box.clippedTo(BoundingBox.WHOLE)) > 0.999;
  }

  @Override
  public String brief() {
    return names.size() + " (boxes)";
  }

  @Override
  public String text(double[] label) {
    return countsOf(classesOf(label).mapToObj(names::get));
  }

  @Override
  public String exactText(double[] label) {
    return new NamedBoxes(PictureBoxes.ofLabel(label), names).text();
  }

  @Override
  public List<String> answerColumns(int top) {
    return PredictedObjects.COLUMNS;
  }

  @Override
  public Optional<double[]> valuesOf(String label, ToIntFunction<String> index, int classes) {
    PictureBoxes boxes = NamedBoxes.parse(label).numbered(index);
    return Optional.of(
        boxes.toLabel(PictureBoxes.valuesFor(boxes.boxes().size() + boxes.crowds().size())));
  }
}
