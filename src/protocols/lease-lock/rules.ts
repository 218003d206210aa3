/** The rule IDs that scripts and guards use. */

/** The storage rejects a request whose token is lower than the highest it has seen. */
export const FENCING_TOKEN = "fencing-token";

/** A lease expires at the end of its term. */
export const LEASE_EXPIRY = "lease-expiry";

/** The service writes the lease and its token to disk before it grants the lock. */
export const DURABLE_LEASE = "durable-lease";
