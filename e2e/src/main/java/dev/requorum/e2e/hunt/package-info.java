/**
 * Programs that search for unknown mistakes on real etcd in the local world: {@link Chaos}, {@link
 * Histories} and {@link CrashHunt} play rounds, which one judge judges. {@link Upgrade} changes the
 * release in the middle of a recovery. Nothing here knows how the operator decides.
 */
package dev.requorum.e2e.hunt;
