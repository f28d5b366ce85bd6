/** The settings from environment variables. {@code OperatorConfig} is the door. */
package dev.requorum.operator.config;
