/** Turns the rows of new tables into items for a trained model. */
@NullMarked
package io.trainyard.data.table.predict;

import org.jspecify.annotations.NullMarked;
