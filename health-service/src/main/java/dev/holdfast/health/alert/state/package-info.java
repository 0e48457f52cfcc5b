/** How alerts, their rules and silences are stored and presented. */
@NullMarked
package dev.holdfast.health.alert.state;

import org.jspecify.annotations.NullMarked;
