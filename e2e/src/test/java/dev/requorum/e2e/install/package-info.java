/** What is shipped beside the operator: chart, rights, alerts, plugin, release, and the example. */
package dev.requorum.e2e.install;
