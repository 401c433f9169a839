/** The ONNX outputs, README parts and program endings for each kind of label. */
@NullMarked
package io.trainyard.engine.export.label;

import org.jspecify.annotations.NullMarked;
