/**
 * Turns a {@link io.trainyard.engine.network.NetworkDescription} into a network of DL4J, which is
 * the format of model files, the reference for tests and the fallback of the fast path.
 */
@NullMarked
package io.trainyard.engine.dl4j;

import org.jspecify.annotations.NullMarked;
