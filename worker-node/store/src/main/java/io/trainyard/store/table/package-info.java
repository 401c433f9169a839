/** The tables of datasets, run history and predict tokens. */
@NullMarked
package io.trainyard.store.table;

import org.jspecify.annotations.NullMarked;
