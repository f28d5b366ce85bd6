/** Authentication, the users of applications, and their sessions. */
package dev.requorum.e2e.scenario.access;
