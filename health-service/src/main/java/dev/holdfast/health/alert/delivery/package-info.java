/** Delivers alerts to Alertmanager, webhooks and Slack-compatible webhooks. */
@NullMarked
package dev.holdfast.health.alert.delivery;

import org.jspecify.annotations.NullMarked;
