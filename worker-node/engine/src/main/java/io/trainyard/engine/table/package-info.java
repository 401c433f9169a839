/** What is special about the models of tables. */
@NullMarked
package io.trainyard.engine.table;

import org.jspecify.annotations.NullMarked;
