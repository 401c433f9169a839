package io.trainyard.data.copies;

import static io.trainyard.data.copies.Thumbnail.FREQUENCIES;

import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.apache.commons.io.function.IOSupplier;

/**
 * Sketches a picture by its lowest frequencies. Mirroring only changes their signs, and a quarter
 * turn transposes them, so all eight orientations are compared at once.
 */
public record PictureSketcher(ItemShape shape, boolean coloured) implements Sketcher {
  private static final int PLANE = FREQUENCIES * FREQUENCIES;
  private static final int ORIENTATIONS = 8;

  @Override
  public float[] sketch(ByteBuffer item) {
    return UnitVectors.normalised(Thumbnail.of(item, shape, coloured).spectrum(), List.of());
  }

  /** Returns a position that is the same for every orientation of the picture. */
  @Override
  public float[] place(float[] sketch) {
    float[] place = new float[sketch.length];
    for (int at = 0; at < place.length; at++) {
      int down = at % PLANE / FREQUENCIES;
      int across = at % FREQUENCIES;
      float transposed = sketch[at + (across - down) * (FREQUENCIES - 1)];
      place[at] =
          down % 2 + across % 2 == 0
              ? sketch[at] + transposed
              : Math.abs(sketch[at]) + Math.abs(transposed);
    }
    return place;
  }

  @Override
  public float similarity(float[] first, float[] second) {
    float best = 0;
    for (float product : products(first, second)) {
      best = product > best ? product : best;
    }
    return best;
  }

  /**
   * The cosine to the plane of the picture's small motions: its tangent distance (Simard et al.,
   * 1993).
   */
  @Override
  public ToDoubleFunction<float[]> closeSimilarityTo(float[] sketch, IOSupplier<ByteBuffer> item)
      throws IOException {
    List<float[]> basis = new ArrayList<>(List.of(sketch));
    for (Thumbnail tangent : Thumbnail.of(item.get(), shape, coloured).tangents()) {
      basis.add(UnitVectors.normalised(tangent.spectrum(), basis));
    }
    return other -> cosine(basis, other);
  }

  private static double cosine(List<float[]> basis, float[] other) {
    float[][] parts = new float[basis.size()][];
    Arrays.setAll(parts, axis -> products(basis.get(axis), other));
    float best = 0;
    for (int orientation = 0; orientation < ORIENTATIONS; orientation++) {
      float squares = 0;
      for (float[] part : parts) {
        squares += part[orientation] * part[orientation];
      }
      best = parts[0][orientation] > 0 ? Math.max(best, squares) : best;
    }
    return Math.sqrt(best);
  }

  /** The dot product for each orientation of the second. */
  private static float[] products(float[] first, float[] second) {
    float[] products = new float[ORIENTATIONS];
    mirrored(first, second, FREQUENCIES, 1, products, 0);
    mirrored(first, second, 1, FREQUENCIES, products, ORIENTATIONS / 2);
    return products;
  }

  /** Takes the strides in the second. Mirroring negates the odd frequencies of its direction. */
  private static void mirrored(
      float[] first, float[] second, int down, int across, float[] products, int from) {
    float even = 0;
    float oddAcross = 0;
    float oddDown = 0;
    float odd = 0;
    for (int plane = 0; plane < first.length; plane += PLANE) {
      for (int row = 0; row < FREQUENCIES; row += 2) {
        for (int column = 0; column < FREQUENCIES; column += 2) {
          int at = plane + row * FREQUENCIES + column;
          int other = plane + row * down + column * across;
          even += first[at] * second[other];
          oddAcross += first[at + 1] * second[other + across];
          oddDown += first[at + FREQUENCIES] * second[other + down];
          odd += first[at + FREQUENCIES + 1] * second[other + down + across];
        }
      }
    }
    products[from] = even + oddAcross + oddDown + odd;
    products[from + 1] = even - oddAcross + oddDown - odd;
    products[from + 2] = even + oddAcross - oddDown - odd;
    products[from + 3] = even - oddAcross - oddDown + odd;
  }
}
