package dev.holdfast.platform.web;

/**
 * Marks a process that limits each API request to the clusters of its caller's grants. Without such a bean, a process
 * accepts only scopes that apply to everything.
 */
public interface GrantEnforcement {}
