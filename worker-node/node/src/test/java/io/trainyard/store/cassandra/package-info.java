/** Tests of Cassandra's repairs together with the node's catalog of datasets. */
@NullMarked
package io.trainyard.store.cassandra;

import org.jspecify.annotations.NullMarked;
