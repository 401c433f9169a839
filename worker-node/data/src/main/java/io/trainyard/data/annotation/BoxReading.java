package io.trainyard.data.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.data.detection.Shares;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Decides from a sample of pictures how their boxes are read. Many boxes that do not fit are a sign
 * of another layout only if they fit in that one: those of a cropped set fit in none.
 */
public final class BoxReading {
  private static final int MIN_MISFITS = 5;

  /** Fewer different boxes can fit by chance when they are moved by half their size. */
  private static final int MIN_DIFFERENT = 20;

  private BoxReading() {}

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

    private long misfits(BoxForm form) {
      return annotation.boxes.stream().filter(box -> !fits(box.readAs(form))).count();
    }

    /** Returns whether a table has the picture's size where that of its boxes was expected. */
    private boolean lacksBoxSizes() {
      return annotation.file.ending().endsWith("sv")
          && annotation.boxes.stream()
              .map(DrawnBox::numbers)
              .allMatch(box -> box.xmax() == size.width() && box.ymax() == size.height());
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
    List<BoxForm> forms = boxes.stream().map(DrawnBox::form).distinct().toList();
    BoxForm written = forms.size() == 1 ? forms.get(0) : null;
    BoxForm better = written == null ? null : betterThan(written, sample, boxes).orElse(null);
    if (written != null && better != null) {
      if (sample.stream().allMatch(Measured::lacksBoxSizes)) {
        throw BoxRefusal.COLUMNS.of(sample.get(0).annotation.file.toString());
      }
      notes.add(ImportNote.BOXES_REREAD.sentence(written.words(), better.words()));
      all.forEach(one -> one.boxes.replaceAll(box -> box.readAs(better)));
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

  private static Optional<BoxForm> betterThan(
      BoxForm written, List<Measured> sample, List<DrawnBox> boxes) {
    ToLongFunction<BoxForm> misfits =
        form -> sample.stream().mapToLong(one -> one.misfits(form)).sum();
    long own = misfits.applyAsLong(written);
    boolean mayMove =
        sample.stream().anyMatch(one -> one.annotation.vague)
            || Set.copyOf(boxes).size() >= MIN_DIFFERENT;
    return Stream.of(BoxForm.values())
        .filter(form -> own >= MIN_MISFITS && Shares.reaches(own, boxes.size(), 20))
        .filter(form -> mayMove || form == BoxForm.CORNERS || written == BoxForm.CORNERS)
        .filter(form -> !Shares.exceeds(misfits.applyAsLong(form), boxes.size(), 1))
        .findFirst();
  }
}
