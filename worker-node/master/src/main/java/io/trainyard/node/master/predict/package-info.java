/** Predictions of stored models: chooses the file, caches loaded models and classifies items. */
@NullMarked
package io.trainyard.node.master.predict;

import org.jspecify.annotations.NullMarked;
