/** The test for items that are unlike the training data, in Java and as part of an ONNX graph. */
@NullMarked
package io.trainyard.engine.novelty;

import org.jspecify.annotations.NullMarked;
