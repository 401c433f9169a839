/** Converts pictures to items, both single pictures and archives of datasets. */
@NullMarked
package io.trainyard.data.picture;

import org.jspecify.annotations.NullMarked;
