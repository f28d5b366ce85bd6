/** Each rule of docs/safety.md on real etcd, and the damage that an operator does without it. */
package dev.requorum.e2e.scenario.rules;
