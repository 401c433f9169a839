package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.folder.BoxForm;
import io.trainyard.data.heuristics.Shares;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Decides from a sample of pictures how their boxes are read. Those of a cropped set may happen to
 * fit in another layout, so the layout that a file states gives way only to proof.
 */
public final class BoxReading {
  private static final int MIN_MISFITS = 5;
  private static final int PROOF_PERCENT = 10;

  /** Fewer different boxes can fit by chance when they are moved by half their size. */
  private static final int MIN_DIFFERENT = 20;

  private final List<Measured> sample;
  private final List<DrawnBox> boxes;

  private BoxReading(List<Measured> sample, List<DrawnBox> boxes) {
    this.sample = sample;
    this.boxes = boxes;
  }

  public record Measured(Annotation annotation, UprightSize size) {
    /** A photo on its side may have been annotated either way up. */
    private boolean fits(DrawnBox box) {
      BoundingBox at = box.bounds();
      BoundingBox frame = annotation.frame(size);
      BoundingBox turned = new BoundingBox(0, 0, frame.ymax(), frame.xmax());
      return (box.form() != BoxForm.CORNERS || at.equals(box.numbers()))
          && (!size.clips(at.mapped(frame, BoundingBox.WHOLE))
              || (size.isSideways() && !size.clips(at.mapped(turned, BoundingBox.WHOLE))));
    }

    /** Corners that do not fit may be reversed, and a size may push the centre off the picture. */
    private boolean isImpossible(DrawnBox box) {
      BoundingBox at = box.bounds().mapped(annotation.frame(size), BoundingBox.WHOLE);
      return !fits(box)
          && (box.form() == BoxForm.CORNERS
              || Math.max(at.xmin() + at.xmax(), at.ymin() + at.ymax()) > 2);
    }

    /** Returns whether a table has the picture's size where that of its boxes was expected. */
    private boolean lacksBoxSizes() {
      return isOfTable()
          && annotation.boxes.stream()
              .map(DrawnBox::numbers)
              .allMatch(box -> box.xmax() == size.width() && box.ymax() == size.height());
    }

    private boolean isOfTable() {
      return annotation.file.ending().endsWith("sv");
    }

    private boolean mayBePercent() {
      return annotation.fitsInto(101, 101) && annotation.frame(size).area() > 200 * 200;
    }
  }

  /**
   * Corrects the annotations of an archive, and notes what it guesses. Throws INVALID_DATASET if a
   * table is provably misread.
   */
  public static void correct(List<Annotation> all, List<Measured> sample, List<String> notes) {
    List<DrawnBox> boxes = sample.stream().flatMap(one -> one.annotation.boxes.stream()).toList();
    if (boxes.stream().map(DrawnBox::form).distinct().count() == 1) {
      new BoxReading(sample, boxes).reread(all, notes);
    }
    Stream<Measured> sideways = sample.stream().filter(one -> one.size.isSideways());
    if (sideways.mapToInt(one -> one.annotation.sideOf(one.size)).sum() > 0) {
      all.forEach(one -> one.upright = true);
    }
    // Nothing proves it, because objects may always lie in one corner.
    if (!boxes.isEmpty() && sample.stream().allMatch(Measured::mayBePercent)) {
      notes.add(ImportNote.BOXES_MAY_BE_PERCENT.sentence());
    }
  }

  private void reread(List<Annotation> all, List<String> notes) {
    BoxForm written = boxes.get(0).form();
    int few = boxes.size() / 100;
    double many = Math.max(MIN_MISFITS, boxes.size() / 5.0);
    List<BoxForm> fitting = Stream.of(BoxForm.values()).filter(by -> misfits(by) <= few).toList();
    if (written == null || fitting.isEmpty() || misfits(written) < many) {
      return;
    }
    if (sample.stream().allMatch(Measured::lacksBoxSizes)) {
      throw BoxRefusal.COLUMNS.of(sample.get(0).annotation.file.toString());
    }
    Optional<BoxForm> better = fitting.stream().filter(this::prevails).findFirst();
    better.ifPresent(form -> all.forEach(one -> one.boxes.replaceAll(box -> box.readAs(form))));
    ImportNote note = better.isPresent() ? ImportNote.BOXES_REREAD : ImportNote.BOXES_FIT_OTHERWISE;
    notes.add(note.sentence(written.words(), better.orElse(fitting.get(0)).words()));
  }

  /** The user can overrule a guess with the names of columns, so these yield to no statistics. */
  private boolean prevails(BoxForm form) {
    boolean vague = sample.stream().anyMatch(one -> one.annotation.vague);
    boolean corners = form == BoxForm.CORNERS;
    boolean named = !vague && sample.get(0).isOfTable();
    return (vague && !corners)
        || Shares.reaches(count(Measured::isImpossible), boxes.size(), PROOF_PERCENT)
        || (!named && (corners || Set.copyOf(boxes).size() >= MIN_DIFFERENT) && isNoChance(form));
  }

  /** Boxes that fit by chance still do when they exchange their last two numbers. */
  private boolean isNoChance(BoxForm form) {
    List<DrawnBox> others = new ArrayList<>(boxes);
    Collections.shuffle(others, new Random(0));
    Iterator<DrawnBox> other = others.iterator();
    long misfits = count((one, box) -> !one.fits(box.mixedWith(other.next(), form)));
    return Shares.reaches(misfits, boxes.size(), PROOF_PERCENT);
  }

  private long misfits(BoxForm form) {
    return count((one, box) -> !one.fits(box.readAs(form)));
  }

  private long count(BiPredicate<Measured, DrawnBox> test) {
    return sample.stream()
        .mapToLong(one -> one.annotation.boxes.stream().filter(box -> test.test(one, box)).count())
        .sum();
  }
}
