/**
 * Finds near copies (near duplicates) among pictures and sounds, so that they stay in one split and
 * fold.
 */
@NullMarked
package io.trainyard.data.copies;

import org.jspecify.annotations.NullMarked;
