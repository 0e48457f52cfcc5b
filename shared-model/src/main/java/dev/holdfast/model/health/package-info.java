/** Health check results, observer opinions and quorum verdicts. */
@NullMarked
package dev.holdfast.model.health;

import org.jspecify.annotations.NullMarked;
