/** The ONNX input, README parts and example programs for models of sounds. */
@NullMarked
package io.trainyard.engine.extension.sound.export;

import org.jspecify.annotations.NullMarked;
