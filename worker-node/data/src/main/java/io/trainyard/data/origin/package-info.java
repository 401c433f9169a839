/** Where the items of a dataset came from, so that people recognise them. */
@NullMarked
package io.trainyard.data.origin;

import org.jspecify.annotations.NullMarked;
