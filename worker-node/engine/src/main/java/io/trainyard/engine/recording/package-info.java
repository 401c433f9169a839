/** What is special about the models of recordings. */
@NullMarked
package io.trainyard.engine.recording;

import org.jspecify.annotations.NullMarked;
