/**
 * Trains gradient-boosted trees and a random forest beside each network of a table, and blends the
 * three into a weighted ensemble.
 */
@NullMarked
package io.trainyard.engine.extension.trees.blend;

import org.jspecify.annotations.NullMarked;
