/** Pictures in the forms of Python's libraries: NumPy arrays, downloaded folders and pickles. */
@NullMarked
package io.trainyard.data.array;

import org.jspecify.annotations.NullMarked;
