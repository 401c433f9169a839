/**
 * Finds what lets the answers of a table leak into its training: copies, repeated ids, the order of
 * time, and columns that give the label away.
 */
@NullMarked
package io.trainyard.data.table.leak;

import org.jspecify.annotations.NullMarked;
