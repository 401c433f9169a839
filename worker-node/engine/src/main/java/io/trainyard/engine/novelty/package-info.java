/**
 * Novelty detection, which flags items that are unlike the training data, in Java and in ONNX
 * graphs.
 */
@NullMarked
package io.trainyard.engine.novelty;

import org.jspecify.annotations.NullMarked;
