import type { RequestFlow } from "../../../../../shared/kinds/store/trace/flow.ts";

/** Number of answers that completed the request, the coordinator's own included. */
export const countedIn = ({ legs, own }: RequestFlow) =>
  new Set(legs.filter(({ counted }) => counted).map(({ to }) => to)).size + (own?.counted === true ? 1 : 0);
