/** Exports trained models to ONNX, with their preprocessing and class names inside the graph. */
@NullMarked
package io.trainyard.engine.onnx;

import org.jspecify.annotations.NullMarked;
