/** Tests for the cluster in containers. */
@NullMarked
package io.trainyard.localcluster.compose;

import org.jspecify.annotations.NullMarked;
