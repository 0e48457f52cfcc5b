/** The declared and stored form of disaster recovery plans. */
@NullMarked
package dev.holdfast.failover.drplan.model;

import org.jspecify.annotations.NullMarked;
