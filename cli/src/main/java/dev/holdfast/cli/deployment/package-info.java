/** Commands that start, follow and control deployments. */
@NullMarked
package dev.holdfast.cli.deployment;

import org.jspecify.annotations.NullMarked;
