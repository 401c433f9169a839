/** Shows, plays and records clips of sound. */
@NullMarked
package io.trainyard.desktop.kind.sound;

import org.jspecify.annotations.NullMarked;
