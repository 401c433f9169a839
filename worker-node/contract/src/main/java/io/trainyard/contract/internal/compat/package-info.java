/** JSON between versions: what released clients need, and how clients read a newer master. */
@NullMarked
package io.trainyard.contract.internal.compat;

import org.jspecify.annotations.NullMarked;
