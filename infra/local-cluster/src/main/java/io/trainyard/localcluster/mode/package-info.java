/** Whether a home uses the embedded mode or a cluster, and how its data changes between them. */
@NullMarked
package io.trainyard.localcluster.mode;

import org.jspecify.annotations.NullMarked;
