/** What is special about the models of pictures and of plain items. */
@NullMarked
package io.trainyard.engine.picture;

import org.jspecify.annotations.NullMarked;
