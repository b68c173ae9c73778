/** The numbers of the protocol for joined labs (./protocol.ts). They are apart from its schemas, which load slowly. */

export const labPath = "/lab";
export const labProtocol = 1;

/** How often a lab sends a ping, and each side looks at the connection. */
export const beatMs = 1_000;
/**
 * A node ends a connection, and its faults, after this many beats without a message. Beats are counted, and not time:
 * a process that was stopped itself must first read what has arrived meanwhile.
 */
export const labSilentBeatsMax = 5;
/** A lab waits longer, so that its faults have ended when it gives up. */
export const nodeSilentBeatsMax = 8;

export const labMessageBytesMax = 256 * 1024;
export const nodeMessageBytesMax = 16 * 1024 * 1024;
