/**
 * Finds stored datasets and their versions, and reads their items. Both the master and the workers
 * use it.
 */
@NullMarked
package io.trainyard.node.dataset.stored;

import org.jspecify.annotations.NullMarked;
