/** The ONNX input, README parts and example programs for models of recordings. */
@NullMarked
package io.trainyard.engine.recording.export;

import org.jspecify.annotations.NullMarked;
