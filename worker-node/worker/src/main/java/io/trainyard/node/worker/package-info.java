/** The worker: claims attempts and trains them. */
@NullMarked
package io.trainyard.node.worker;

import org.jspecify.annotations.NullMarked;
