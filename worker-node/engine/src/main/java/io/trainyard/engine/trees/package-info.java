/** Gradient-boosted trees and random forests, which are blended with the network of a table. */
@NullMarked
package io.trainyard.engine.trees;

import org.jspecify.annotations.NullMarked;
