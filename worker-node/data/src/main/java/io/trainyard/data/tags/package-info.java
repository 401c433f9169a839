/** Reads labels that are any number of tags, for every kind of data. */
@NullMarked
package io.trainyard.data.tags;

import org.jspecify.annotations.NullMarked;
