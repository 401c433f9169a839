/** The parts that several pages show, one package for each subject. They know no page. */
@NullMarked
package io.trainyard.desktop.shared;

import org.jspecify.annotations.NullMarked;
