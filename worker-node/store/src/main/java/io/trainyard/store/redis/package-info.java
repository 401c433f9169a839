/** The cache and the exchange in Redis. */
@NullMarked
package io.trainyard.store.redis;

import org.jspecify.annotations.NullMarked;
