package io.trainyard.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks tests that need a cluster, and not only the embedded mode. {@link ClusterOrder} runs them
 * last, and those of one cluster together, because the start of a cluster stops the previous one.
 */
@Inherited
@Tag("cluster")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface OwnCluster {
  /** The name for classes that use {@link TestCluster#sharedCluster()}. */
  String SHARED = "shared cluster";

  /** The name for classes that use {@link TestCluster#sharedFull()}. */
  String SHARED_FULL = "shared full cluster";

  /** Classes with the same name here run one after the other, because they share a cluster. */
  String value() default "";
}
