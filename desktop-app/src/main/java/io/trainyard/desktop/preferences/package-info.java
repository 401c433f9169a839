/** The settings that the control center keeps between starts, in desktop.json. */
@NullMarked
package io.trainyard.desktop.preferences;

import org.jspecify.annotations.NullMarked;
