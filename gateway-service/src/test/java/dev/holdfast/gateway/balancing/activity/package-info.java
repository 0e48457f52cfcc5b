@NullMarked
package dev.holdfast.gateway.balancing.activity;

import org.jspecify.annotations.NullMarked;
