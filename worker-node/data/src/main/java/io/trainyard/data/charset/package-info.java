/** Guesses the code page of texts and file names. */
@NullMarked
package io.trainyard.data.charset;

import org.jspecify.annotations.NullMarked;
