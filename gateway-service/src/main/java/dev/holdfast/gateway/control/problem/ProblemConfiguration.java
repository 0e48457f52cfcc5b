package dev.holdfast.gateway.control.problem;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures problem responses on the control port. */
@Configuration(proxyBeanMethods = false)
@Import({ReactiveProblemWriter.class, ProblemErrorHandler.class})
public class ProblemConfiguration {}
