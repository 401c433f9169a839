@NullMarked
package io.trainyard.peer;

import org.jspecify.annotations.NullMarked;
