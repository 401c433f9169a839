/** Downloads the weights of pretrained encoders and stores them in the cluster. */
@NullMarked
package io.trainyard.node.master.weights;

import org.jspecify.annotations.NullMarked;
