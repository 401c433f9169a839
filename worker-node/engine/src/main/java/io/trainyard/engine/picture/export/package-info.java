/** The ONNX input, README parts and example programs for models of pictures. */
@NullMarked
package io.trainyard.engine.picture.export;

import org.jspecify.annotations.NullMarked;
