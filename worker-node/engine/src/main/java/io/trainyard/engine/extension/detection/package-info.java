/**
 * Object detection: a convolutional head on the tokens of a frozen encoder, with its targets, its
 * loss and the decoding of its outputs.
 */
@NullMarked
package io.trainyard.engine.extension.detection;

import org.jspecify.annotations.NullMarked;
