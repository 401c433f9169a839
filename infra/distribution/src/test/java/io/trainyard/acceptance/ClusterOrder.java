package io.trainyard.acceptance;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the test classes without a cluster first, and those that share one after each other, so that
 * each cluster starts once.
 */
public final class ClusterOrder implements ClassOrderer {
  private static final Comparator<ClassDescriptor> BY_CLUSTER =
      Comparator.comparing(
          test ->
              test.findAnnotation(OwnCluster.class)
                  .map(OwnCluster::value)
                  .map(name -> "own " + name)
                  .orElse(""));

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(BY_CLUSTER);
  }
}
