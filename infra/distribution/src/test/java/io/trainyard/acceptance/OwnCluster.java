package io.trainyard.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks tests that do not use {@link TestCluster#shared()}. {@link ClusterOrder} runs them last,
 * because they stop the shared cluster when they start their own.
 */
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface OwnCluster {
  /** The name for classes that use {@link TestCluster#sharedFull()}. */
  String SHARED_FULL = "shared full cluster";

  /** Classes with the same name here run one after the other, because they share a cluster. */
  String value() default "";
}
