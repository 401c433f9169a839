/** Starts, repeats, searches and resumes users' scripts. */
@NullMarked
package io.trainyard.desktop.shared.script;

import org.jspecify.annotations.NullMarked;
