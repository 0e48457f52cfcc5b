/** The quickstart's data directory, with its lock, secrets and logs. */
@NullMarked
package dev.holdfast.quickstart.data;

import org.jspecify.annotations.NullMarked;
