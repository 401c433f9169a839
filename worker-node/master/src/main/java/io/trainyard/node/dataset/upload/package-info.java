/** Uploads: read, previewed and kept on the disk of the master until they are published. */
@NullMarked
package io.trainyard.node.dataset.upload;

import org.jspecify.annotations.NullMarked;
