package io.trainyard.engine.novelty;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * The k-means centroids of the training items. An item that is far from all of them is unfamiliar.
 * Model files store this record under these names.
 *
 * @param view extracts the features that are compared
 * @param means the centroids, with the shape (centroid, feature)
 * @param limit the largest squared distance of a familiar item from its nearest centroid
 */
@SuppressWarnings("ArrayRecordComponent") // It is large, and is never compared.
public record Prototypes(NoveltyFeatures view, float[] means, float limit) {

  public Prototypes {
    NoveltyDetector.require(view != null && means != null && limit >= 0 && Float.isFinite(limit));
    NoveltyDetector.require(
        means.length > 0 && means.length % view.size() == 0 && NoveltyDetector.allFinite(means));
  }

  boolean isFar(float[] item) {
    return nearest(means, view.of(item)) > limit;
  }

  /** Returns the squared distance of a point from the nearest centroid. */
  static float nearest(float[] means, float[] point) {
    float minDistance = Float.POSITIVE_INFINITY;
    for (int offset = 0; offset < means.length; offset += point.length) {
      minDistance = Math.min(minDistance, Vectors.squaredDistance(point, means, offset));
    }
    return minDistance;
  }

  /** Computes |x|² - 2 x·m + |m|², which needs no tensor of all differences. */
  String addTo(OnnxGraph graph, String items) {

    String points = view.addTo(graph, items);
    String centroids = graph.floats(List.of(means.length / view.size(), view.size()), means);
    String products =
        graph.add(
            "Gemm",
            List.of(points, centroids, graph.rowSums(graph.apply("Mul", centroids, centroids))),
            OnnxAttribute.ofFloat("alpha", -2),
            OnnxAttribute.of("transB", 1));
    String squaredNorms =
        graph.apply("ReduceSum", graph.apply("Mul", points, points), graph.integers(1));
    String near =
        graph.apply("LessOrEqual", graph.apply("Add", products, squaredNorms), graph.scalar(limit));
    return graph.apply("Less", graph.rowSums(graph.cast(near, TensorType.FLOAT)), graph.scalar(1));
  }
}
