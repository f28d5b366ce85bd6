package dev.requorum.ports.record;

/**
 * A human's request to take a running cluster back, such as an EtcdRestore.
 *
 * @param id differs from that of each other request, also from one that had this name
 */
public record RestoreRequest(String name, String id) {}
