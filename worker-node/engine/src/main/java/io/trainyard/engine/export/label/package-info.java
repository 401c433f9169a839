/** The ONNX outputs, README parts and program endings for classification and regression. */
@NullMarked
package io.trainyard.engine.export.label;

import org.jspecify.annotations.NullMarked;
