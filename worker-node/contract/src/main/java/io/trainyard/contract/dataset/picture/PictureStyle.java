package io.trainyard.contract.dataset.picture;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the pictures of a dataset show their drawing or object on a plain background. New pictures
 * are brought to this style. All measures are fractions from 0 to 1, of white or of the item's
 * sides.
 *
 * @param resized whether some of the pictures did not have the size of the items
 */
public record PictureStyle(Paper paper, Ink ink, Place place, boolean resized) {
  public PictureStyle {
    Objects.requireNonNull(paper, "paper");
    Objects.requireNonNull(ink, "ink");
    Objects.requireNonNull(place, "place");
  }

  /**
   * The background.
   *
   * @param colour from 0 to 255, for each channel of the items
   * @param level the brightness of the border
   * @param roughness how far the border of a picture departs from its level at most
   */
  public record Paper(List<Integer> colour, Measure level, double roughness) {
    public Paper {
      colour = List.copyOf(colour);
      Objects.requireNonNull(level, "level");
      if (colour.isEmpty()) {
        throw new IllegalArgumentException("paper without a colour");
      }
    }
  }

  /**
   * What stands out from the background.
   *
   * @param light whether it is lighter than the background
   * @param stroke the width of lines, of which the lower quartile is typical; null for objects
   * @param framed whether frames belong to it, as in pictures of dice
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Ink(boolean light, Measure contrast, @Nullable Measure stroke, boolean framed) {
    public Ink {
      Objects.requireNonNull(contrast, "contrast");
    }
  }

  /**
   * Where the ink is.
   *
   * @param size its width or its height, whichever fills more of the item
   * @param byMass whether x and y are its centre of mass, or else the middle of its box
   */
  public record Place(Measure size, Measure x, Measure y, boolean byMass) {
    public Place {
      Objects.requireNonNull(size, "size");
      Objects.requireNonNull(x, "x");
      Objects.requireNonNull(y, "y");
    }
  }

  /**
   * The values of one property in all pictures.
   *
   * @param meaningful whether the label may depend on it, so that a new picture keeps its own value
   */
  public record Measure(double min, double typical, double max, boolean meaningful) {
    public Measure {
      if (!(0 <= min && min <= typical && typical <= max && max <= 1)) {
        throw new IllegalArgumentException("a measure of " + min + ", " + typical + ", " + max);
      }
    }
  }
}
