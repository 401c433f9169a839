/** Makes new versions of a dataset, with added items or corrected labels. */
@NullMarked
package io.trainyard.node.dataset.version;

import org.jspecify.annotations.NullMarked;
