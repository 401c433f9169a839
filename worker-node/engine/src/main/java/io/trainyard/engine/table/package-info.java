/** The models of tables. */
@NullMarked
package io.trainyard.engine.table;

import org.jspecify.annotations.NullMarked;
