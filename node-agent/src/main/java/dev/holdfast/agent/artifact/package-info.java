/** Downloads and verifies the artifacts of application releases, and caches them while an instance needs them. */
@NullMarked
package dev.holdfast.agent.artifact;

import org.jspecify.annotations.NullMarked;
