/** Predictions for many items: reads them from the request and writes the answer. */
@NullMarked
package io.trainyard.node.http.predict;

import org.jspecify.annotations.NullMarked;
