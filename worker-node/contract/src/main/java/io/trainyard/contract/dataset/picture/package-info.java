/** What is measured in the pictures of a dataset. */
@NullMarked
package io.trainyard.contract.dataset.picture;

import org.jspecify.annotations.NullMarked;
