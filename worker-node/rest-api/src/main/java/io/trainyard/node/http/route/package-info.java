/** The routes of the REST API, one class for each subject. */
@NullMarked
package io.trainyard.node.http.route;

import org.jspecify.annotations.NullMarked;
