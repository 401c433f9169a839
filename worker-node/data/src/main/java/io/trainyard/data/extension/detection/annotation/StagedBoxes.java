package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.picture.file.ExifOrientation;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.staging.ParsedDataset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The boxes of staged pictures. A reader stages all pictures in one class, and lets this replace
 * the labels of the result. One thread adds.
 */
public final class StagedBoxes {
  /** A smaller object is less than one patch of the encoder. */
  private static final int SMALL_PIXELS = 14;

  private static final int MANY_SMALL_PERCENT = 20;
  private static final int FEW_BOXES = 10;
  private static final int MAX_NAMED = 10;

  private final ClassNumbering numbering = new ClassNumbering();
  private final CountedNotes notes = new CountedNotes();
  private final Set<String> declared = new LinkedHashSet<>();

  /** Their classes are numbered in the order of appearance. */
  private final Map<Split, List<PictureBoxes>> labels = new EnumMap<>(Split.class);

  /**
   * @param merge whether similar names are one class
   */
  public StagedBoxes(boolean merge) {
    numbering.mergeSimilar(merge);
  }

  /** Notes classes that the files list, so that those without boxes can be named. */
  public void declare(Collection<String> classes) {
    declared.addAll(classes);
  }

  /** Notes the boxes of the next item of a split. */
  public void add(Split split, NamedBoxes boxes) {
    part(split).add(boxes.numbered(numbering::numberOf));
  }

  /**
   * Returns the boxes of a picture.
   *
   * @param place where the picture lies in the item
   * @throws UnreadablePictureException if the picture is to be left out
   */
  public NamedBoxes read(String name, Annotation annotation, UprightSize size, BoundingBox place)
      throws UnreadablePictureException {
    List<String> names = new ArrayList<>();
    List<ClassBox> boxes = new ArrayList<>();
    List<ClassBox> crowds = new ArrayList<>();
    for (DrawnBox box : upright(annotation, size, name)) {
      BoundingBox bounds = box.bounds().mapped(BoundingBox.WHOLE, place);
      (box.isCrowd() ? crowds : boxes).add(new ClassBox(names.size(), 1, bounds));
      names.add(box.name());
    }
    return new NamedBoxes(new PictureBoxes(place, boxes, crowds), names);
  }

  /**
   * Converts the boxes to fractions of their upright picture, and notes what it guesses and leaves
   * out. Throws if the picture is to be left out.
   */
  private List<DrawnBox> upright(Annotation annotation, UprightSize picture, String name)
      throws UnreadablePictureException {
    if (annotation.boxes.size() > PredictedObjects.MAX_BOXES) {
      throw new UnreadablePictureException(
          ImportNote.FAULT_TOO_MANY_BOXES, PredictedObjects.MAX_BOXES);
    }
    if (annotation.boxes.isEmpty()) {
      notes.add(ImportNote.PICTURES_WITHOUT_OBJECTS, name);
      return List.of();
    }
    boolean asStored = isDrawnAsStored(annotation, picture, name);
    UprightSize drawnOn = asStored ? picture.swapped() : picture;
    BoundingBox stated = annotation.frame(drawnOn);
    boolean swap = !asStored && picture.isSideways() && annotation.hasSwappedSize(picture);
    BoundingBox frame = swap ? new BoundingBox(0, 0, stated.ymax(), stated.xmax()) : stated;
    if (!annotation.fractions && !frame.equals(drawnOn.pixels())) {
      notes.add(ImportNote.BOXES_SCALED, name);
    }
    List<DrawnBox> boxes = new ArrayList<>();
    Set<DrawnBox> seen = new HashSet<>();
    for (DrawnBox box : annotation.boxes) {
      if (!seen.add(box)) {
        notes.add(ImportNote.BOXES_REPEATED, name);
        continue;
      }
      BoundingBox whole = box.kind() == DrawnBox.Kind.STRETCHED ? stated : frame;
      BoundingBox fractions = box.bounds().mapped(whole, BoundingBox.WHOLE);
      BoundingBox upright =
          asStored ? ExifOrientation.upright(fractions, picture.orientation()) : fractions;
      inside(box, upright, picture, name).ifPresent(boxes::add);
    }
    if (boxes.stream().allMatch(DrawnBox::isCrowd)) {
      // As a picture without objects, it would teach the model to overlook them.
      throw new UnreadablePictureException(ImportNote.FAULT_NO_USABLE_BOX);
    }
    return boxes;
  }

  /** Some tools ignore how the camera was held. That shows only if the picture is on its side. */
  private boolean isDrawnAsStored(Annotation annotation, UprightSize picture, String name)
      throws UnreadablePictureException {
    boolean swapped =
        annotation.hasSize()
            ? annotation.hasSwappedSize(picture) && !(annotation.upright && picture.isSideways())
            : annotation.sideOf(picture) < 0;
    if (swapped && picture.isSideways()) {
      notes.add(ImportNote.BOXES_TURNED, name);
      return true;
    }
    if (swapped && annotation.width == picture.height() && annotation.height == picture.width()) {
      throw new UnreadablePictureException(ImportNote.FAULT_SIDES_SWAPPED);
    }
    if (picture.orientation() != ExifOrientation.UPRIGHT) {
      notes.add(ImportNote.BOXES_TAKEN_AS_UPRIGHT, name);
    }
    return false;
  }

  private Optional<DrawnBox> inside(
      DrawnBox box, BoundingBox upright, UprightSize picture, String name) {
    BoundingBox clipped = upright.clippedTo(BoundingBox.WHOLE);
    if (!(clipped.area() > 0)) {
      notes.add(
          upright.area() > 0 ? ImportNote.BOXES_OUTSIDE : ImportNote.BOXES_WITHOUT_AREA, name);
      return Optional.empty();
    }
    if (box.isCrowd()) {
      notes.add(ImportNote.CROWDS_IGNORED, name);
    } else if (picture.clips(upright)) {
      notes.add(ImportNote.BOXES_CLIPPED, name);
    }
    return Optional.of(new DrawnBox(box.name(), clipped, null, box.kind()));
  }

  public List<String> notes() {
    return notes.sentences();
  }

  /** Gives the staged items their boxes. Throws INVALID_DATASET if none is trained on. */
  public ParsedDataset applyTo(ParsedDataset staged) {
    if (part(Split.TRAINING).stream().allMatch(label -> label.boxes().isEmpty())) {
      throw BoxRefusal.NONE_TO_TRAIN.of();
    }
    int[] positions = numbering.sortedPositions();
    IntStream counts = all().mapToInt(label -> label.boxes().size() + label.crowds().size());
    int values = PictureBoxes.valuesFor(counts.max().orElseThrow());
    ClassCounts balance =
        staged.count(
            numbering.sortedNames(),
            (split, item) ->
                part(split).get(item).boxes().stream()
                    .mapToInt(box -> positions[box.classIndex()]));
    return staged.relabelled(
        balance,
        new LabelCodec.Floats(values),
        (split, item) -> part(split).get(item).renumbered(at -> positions[at]).toLabel(values),
        warnings(balance, staged.training().itemShape()));
  }

  private List<String> warnings(ClassCounts balance, ItemShape item) {
    List<String> warnings = new ArrayList<>(notes.sentences());
    warnings.addAll(numbering.warnings());
    Set<String> used =
        balance.names().stream().map(ClassNumbering::key).collect(Collectors.toSet());
    List<String> unused =
        declared.stream()
            .filter(name -> !used.contains(ClassNumbering.key(name)))
            .map(Words::printable)
            .toList();
    NamingNotes.of(ImportNote.CLASSES_WITHOUT_BOXES, unused, MAX_NAMED).ifPresent(warnings::add);
    List<String> rare =
        IntStream.range(0, balance.names().size())
            .filter(at -> balance.training()[at] < FEW_BOXES)
            .mapToObj(balance.names()::get)
            .toList();
    if (!rare.isEmpty()) {
      warnings.add(ImportNote.FEW_BOXES.sentence(FEW_BOXES, Words.some(rare, MAX_NAMED)));
    }
    smallObjects(item).ifPresent(warnings::add);
    return warnings;
  }

  private Optional<String> smallObjects(ItemShape item) {
    double area = (double) SMALL_PIXELS * SMALL_PIXELS / item.length(0) / item.length(1);
    long boxes = all().mapToLong(label -> label.boxes().size()).sum();
    long small =
        all()
            .flatMap(label -> label.boxes().stream())
            .filter(box -> box.bounds().area() < area)
            .count();
    return Optional.of(
            ImportNote.SMALL_BOXES.sentence(
                small, boxes, SMALL_PIXELS, item.length(0) + "x" + item.length(1)))
        .filter(any -> Shares.reaches(small, boxes, MANY_SMALL_PERCENT));
  }

  private Stream<PictureBoxes> all() {
    return labels.values().stream().flatMap(List::stream);
  }

  private List<PictureBoxes> part(Split split) {
    return labels.computeIfAbsent(split, none -> new ArrayList<>());
  }
}
