/** Publishes endpoints as DNS records, using dynamic updates (RFC 2136) signed with TSIG (RFC 8945). */
@NullMarked
package dev.holdfast.failover.publication.dns;

import org.jspecify.annotations.NullMarked;
