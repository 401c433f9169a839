/** New versions of a dataset: added items, corrected labels, and the way back to earlier ones. */
@NullMarked
package io.trainyard.node.dataset.version;

import org.jspecify.annotations.NullMarked;
