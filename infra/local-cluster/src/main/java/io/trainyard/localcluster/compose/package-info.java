/** The cluster in containers: its folder, its containers and Docker Compose. */
@NullMarked
package io.trainyard.localcluster.compose;

import org.jspecify.annotations.NullMarked;
