/** Finds the pictures in the rows of tables: as columns of pixels, in one cell, or as files. */
@NullMarked
package io.trainyard.data.picture.table;

import org.jspecify.annotations.NullMarked;
