/** The connection to Cassandra: driver settings, nodes, consistency and retries. */
@NullMarked
package io.trainyard.store.cassandra.session;

import org.jspecify.annotations.NullMarked;
