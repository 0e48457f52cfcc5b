/** Sends journal events to webhooks. */
@NullMarked
package dev.holdfast.health.notification;

import org.jspecify.annotations.NullMarked;
