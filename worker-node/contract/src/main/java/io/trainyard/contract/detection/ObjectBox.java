package io.trainyard.contract.detection;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An object in a picture. A prediction has it in pixels of the upright original, and a sample of a
 * dataset in fractions of the sample's width and height.
 *
 * @param label the name of its class
 * @param probability null for a box that a person has drawn
 * @param outcome only in an assessment: {@value #FOUND}, {@value #MISSED} or {@value #INVENTED}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ObjectBox(
    String label,
    @Nullable Double probability,
    double xmin,
    double ymin,
    double xmax,
    double ymax,
    @Nullable String outcome) {
  /** A predicted box that matches a labelled one. */
  public static final String FOUND = "found";

  /** A labelled box that no prediction matches. */
  public static final String MISSED = "missed";

  /** A false positive. */
  public static final String INVENTED = "invented";

  public ObjectBox {
    Objects.requireNonNull(label);
  }

  public static ObjectBox of(String label, @Nullable Double probability, BoundingBox box) {
    return new ObjectBox(label, probability, box.xmin(), box.ymin(), box.xmax(), box.ymax(), null);
  }

  public ObjectBox withOutcome(String judged) {
    return new ObjectBox(label, probability, xmin, ymin, xmax, ymax, judged);
  }

  public BoundingBox bounds() {
    return new BoundingBox(xmin, ymin, xmax, ymax);
  }
}
