/** A three-site installation, its faults, its clients and the checker of their history. */
@NullMarked
package dev.holdfast.endtoend.site;

import org.jspecify.annotations.NullMarked;
