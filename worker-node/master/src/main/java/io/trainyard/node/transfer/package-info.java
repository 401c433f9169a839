/** Transfer of runs and datasets between clusters: exports are written, checked and imported. */
@NullMarked
package io.trainyard.node.transfer;

import org.jspecify.annotations.NullMarked;
