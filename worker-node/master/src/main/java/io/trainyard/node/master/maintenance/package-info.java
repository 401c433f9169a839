/** Repairs stored data in the background, and deletes the blobs that nothing refers to. */
@NullMarked
package io.trainyard.node.master.maintenance;

import org.jspecify.annotations.NullMarked;
