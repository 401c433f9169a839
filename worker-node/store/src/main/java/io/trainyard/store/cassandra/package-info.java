/** Blobs and tables in Cassandra, with their replicas and repairs. */
@NullMarked
package io.trainyard.store.cassandra;

import org.jspecify.annotations.NullMarked;
