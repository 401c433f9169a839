/** The cache in Redis in front of the blob store. It holds no data that exists only there. */
@NullMarked
package io.trainyard.node.cache;

import org.jspecify.annotations.NullMarked;
