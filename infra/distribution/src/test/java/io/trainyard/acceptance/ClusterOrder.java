package io.trainyard.acceptance;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the test classes without a cluster first, and those that share one after each other, so that
 * each cluster starts once. Within a group, {@link ClassPosition} comes before the name.
 */
public final class ClusterOrder implements ClassOrderer {
  /** For a class that reads all runs of a shared cluster. */
  static final int WHILE_EMPTY = 1;

  /** For the class that leaves a shared cluster unusable. */
  public static final int LAST = Integer.MAX_VALUE;

  private static final Comparator<ClassDescriptor> BY_CLUSTER =
      Comparator.comparing(test ->
          test.findAnnotation(OwnCluster.class)
              .map(OwnCluster::value)
              .map(name -> "own " + name)
              .orElse(""));

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(BY_CLUSTER.thenComparingInt(ClusterOrder::orderOf));
  }

  private static int orderOf(ClassDescriptor test) {
    return test.findAnnotation(ClassPosition.class).map(ClassPosition::value).orElse(LAST / 2);
  }
}
