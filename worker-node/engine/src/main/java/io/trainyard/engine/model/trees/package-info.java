/**
 * Trained trees as a part of a model: their stored form, their predictions and their export.
 * Package {@code engine.extension.trees} trains them.
 */
@NullMarked
package io.trainyard.engine.model.trees;

import org.jspecify.annotations.NullMarked;
