/** Decision trees that answer beside a network, and how they grow. */
@NullMarked
package io.trainyard.engine.trees;

import org.jspecify.annotations.NullMarked;
