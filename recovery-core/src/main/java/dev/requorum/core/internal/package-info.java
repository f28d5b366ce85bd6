/** The decisions. Other operators do not use these packages, and they can change in any release. */
package dev.requorum.core.internal;
