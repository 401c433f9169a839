/** The kinds of data, listed once. */
@NullMarked
package io.trainyard.data;

import org.jspecify.annotations.NullMarked;
