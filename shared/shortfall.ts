/** The field of an error that says whose responses a request lacked. */

/**
 * "node": the node that was asked, or the one that it forwarded the request to, did not respond.
 * "replicas": too few replicas responded. `lower` names the quorum, if a smaller one might have been met.
 */
export type Shortfall =
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "replicas"; readonly lower?: "r" | "w" | undefined };
