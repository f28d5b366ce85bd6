/** One cluster with an application, users, backups and a log goes through many changes. */
package dev.requorum.e2e.scenario.year;
