/** Trains gradient-boosted trees and random forests. */
@NullMarked
package io.trainyard.engine.extension.trees;

import org.jspecify.annotations.NullMarked;
