/** The ONNX inputs, README parts and example programs for models of tables. */
@NullMarked
package io.trainyard.engine.table.export;

import org.jspecify.annotations.NullMarked;
