/** The agent's API for major upgrades of PostgreSQL. */
@NullMarked
package dev.holdfast.api.upgrade;

import org.jspecify.annotations.NullMarked;
