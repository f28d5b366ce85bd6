/** What was lost, what is announced, and the parts of messages that decisions share. */
package dev.requorum.core.internal.account;
