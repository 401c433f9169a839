/** Builds ONNX graphs. */
@NullMarked
package io.trainyard.engine.graph;

import org.jspecify.annotations.NullMarked;
