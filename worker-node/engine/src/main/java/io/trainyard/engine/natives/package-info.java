/** What the encoders' libraries need from the system, and what to say if they do not load. */
@NullMarked
package io.trainyard.engine.natives;

import org.jspecify.annotations.NullMarked;
