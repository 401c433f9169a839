/**
 * Finds runs, models and searches by the names that users give, and creates the errors if there are
 * none.
 */
@NullMarked
package io.trainyard.node.lookup;

import org.jspecify.annotations.NullMarked;
