/**
 * Tables: reads any table file as a dataset, and turns the rows of new files into the same numbers
 * for predictions.
 */
@NullMarked
package io.trainyard.data.table;

import org.jspecify.annotations.NullMarked;
