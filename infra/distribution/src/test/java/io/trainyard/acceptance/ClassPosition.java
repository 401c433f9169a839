package io.trainyard.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Where {@link ClusterOrder} puts a class within its group; lower comes first. JUnit would warn
 * that its own {@code Order} has no effect.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ClassPosition {
  int value();
}
