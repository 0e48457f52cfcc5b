/** Defines the processes of the Holdfast services: their jars, settings and startup sequence. */
@NullMarked
package dev.holdfast.quickstart.service;

import org.jspecify.annotations.NullMarked;
