/** Brings the weights of pretrained encoders into the cluster, and from there to each computer. */
@NullMarked
package io.trainyard.node.weights;

import org.jspecify.annotations.NullMarked;
