/** The REST API of alerts, their rules and silences. */
@NullMarked
package dev.holdfast.health.alert.api;

import org.jspecify.annotations.NullMarked;
