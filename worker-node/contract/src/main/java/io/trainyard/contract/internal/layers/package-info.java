/**
 * The text of the hyperparameter {@code layers}, such as {@code conv 32, relu, maxpool 2}: its
 * syntax, its limits and its presets. Whether the layers fit a dataset is decided by the engine.
 */
@NullMarked
package io.trainyard.contract.internal.layers;

import org.jspecify.annotations.NullMarked;
