/** The export of a detector, whose ONNX graph ends with the final boxes. */
@NullMarked
package io.trainyard.engine.extension.detection.export;

import org.jspecify.annotations.NullMarked;
