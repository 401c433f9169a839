/**
 * Separates ink from paper, measures how the pictures of a dataset show their ink, and brings new
 * pictures to that style. Ink is whatever stands out from a plain background: lines, or an object.
 */
@NullMarked
package io.trainyard.data.picture.ink;

import org.jspecify.annotations.NullMarked;
