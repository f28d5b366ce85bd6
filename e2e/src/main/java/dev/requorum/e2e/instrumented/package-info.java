/**
 * An operator of the local world and what is around it: its clock, its way to the API server, and
 * the moments at which it dies.
 */
package dev.requorum.e2e.instrumented;
