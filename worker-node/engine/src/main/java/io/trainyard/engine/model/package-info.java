/**
 * Networks with their optimizer and compute backends, trained models, and the model file format.
 */
@NullMarked
package io.trainyard.engine.model;

import org.jspecify.annotations.NullMarked;
