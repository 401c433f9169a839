/** The commands on runs, such as pause, archive and export, with their dialogs. */
@NullMarked
package io.trainyard.desktop.shared.command;

import org.jspecify.annotations.NullMarked;
