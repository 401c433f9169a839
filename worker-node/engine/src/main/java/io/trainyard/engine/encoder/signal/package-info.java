/** Features of sounds and recordings that need no pretrained weights, as ONNX graphs. */
@NullMarked
package io.trainyard.engine.encoder.signal;

import org.jspecify.annotations.NullMarked;
