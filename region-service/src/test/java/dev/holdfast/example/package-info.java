/** The example in CONTRIBUTING.md: an expiring note on a cluster. Outside the packages that the service scans. */
@NullMarked
package dev.holdfast.example;

import org.jspecify.annotations.NullMarked;
