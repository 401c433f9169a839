/** What a kind of data and a kind of label bring to the READMEs and ONNX files of models. */
@NullMarked
package io.trainyard.engine.export;

import org.jspecify.annotations.NullMarked;
