/** Derives a node's verdict from the opinions of a quorum of observers. Has no side effects. */
@NullMarked
package dev.holdfast.health.verdict;

import org.jspecify.annotations.NullMarked;
