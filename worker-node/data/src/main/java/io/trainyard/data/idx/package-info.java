/** Strict readers for IDX files, the format of MNIST. */
@NullMarked
package io.trainyard.data.idx;

import org.jspecify.annotations.NullMarked;
