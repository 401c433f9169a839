/** The stored weights of pretrained encoders, and their copies on the disk of a node. */
@NullMarked
package io.trainyard.node.weights;

import org.jspecify.annotations.NullMarked;
