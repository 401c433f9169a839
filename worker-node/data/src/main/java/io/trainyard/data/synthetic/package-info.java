/** A generated dataset for machines without access to another one. */
@NullMarked
package io.trainyard.data.synthetic;

import org.jspecify.annotations.NullMarked;
