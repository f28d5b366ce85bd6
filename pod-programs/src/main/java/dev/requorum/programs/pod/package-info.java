/**
 * What a program gets from its pod, and how it answers: files, orders as JSON, reports, time limits
 * and exit codes.
 */
package dev.requorum.programs.pod;
