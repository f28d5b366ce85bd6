/**
 * A person meets a reason, and does what docs/reasons.md says. advice.txt lists who follows what.
 */
package dev.requorum.e2e.scenario.advice;
