/**
 * Loads the system libraries that ONNX Runtime and the tokenizers need, and explains load failures.
 */
@NullMarked
package io.trainyard.engine.natives;

import org.jspecify.annotations.NullMarked;
