/** The log, the metrics ({@code OperatorMetrics}), and the HTTP server that serves them. */
package dev.requorum.operator.telemetry;
