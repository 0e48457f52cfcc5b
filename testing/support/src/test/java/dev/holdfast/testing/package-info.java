/** What tests of several modules need. */
@NullMarked
package dev.holdfast.testing;

import org.jspecify.annotations.NullMarked;
