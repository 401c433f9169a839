/** Builds ONNX graphs, and names and reads their tensors. */
@NullMarked
package io.trainyard.engine.graph;

import org.jspecify.annotations.NullMarked;
