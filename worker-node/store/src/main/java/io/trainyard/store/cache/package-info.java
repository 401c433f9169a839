/** What may be lost at any time: cached chunks, and the values that workers exchange. */
@NullMarked
package io.trainyard.store.cache;

import org.jspecify.annotations.NullMarked;
