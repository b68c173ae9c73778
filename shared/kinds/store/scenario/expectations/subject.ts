/** A run of the store, as its judges see it. */
import { membershipWith } from "../../membership/settings.ts";
import type { MembershipConfig } from "../../membership/types.ts";
import type * as general from "../../../../scenario/expectations/subject.ts";
import type { NodeView } from "../../../../scenario/run.types.ts";
import type { ExpectationName } from "../../../../scenario/schema.ts";
import type { StoreView } from "../answers.ts";

export type Subject<View extends NodeView = StoreView> = general.Subject<View>;
export type Judge<Name extends ExpectationName> = general.Judge<Name, StoreView>;

export const membershipOf = ({ scenario: { cluster } }: Subject): MembershipConfig =>
  membershipWith(cluster.preset, cluster.membership);
