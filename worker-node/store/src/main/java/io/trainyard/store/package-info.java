/** Where a node keeps its state: {@link io.trainyard.store.Stores} leads to all of it. */
@NullMarked
package io.trainyard.store;

import org.jspecify.annotations.NullMarked;
