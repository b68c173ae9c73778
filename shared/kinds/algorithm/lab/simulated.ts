/** Algorithms in the simulated lab, which runs the shipped ones and watches their properties. */
import type { NewCluster } from "../../../lab/kind-lab.ts";
import type { SimulatedKind } from "../../../simulation/lab/kind.ts";
import { isAlgorithmFile } from "../../../text/code-file.ts";
import { PropertyCheck } from "../properties.ts";
import { shippedAlgorithm } from "../shipped.ts";
import { brokenDetail } from "./settings.ts";

const isOwnCode = ({ source, kind }: NewCluster) => source !== undefined || isAlgorithmFile(kind);

export const simulatedAlgorithm: SimulatedKind = {
  owns: (params) => isOwnCode(params) || shippedAlgorithm(params.kind) !== undefined,
  refusal: (params) =>
    isOwnCode(params)
      ? "This lab runs only the shipped algorithms: install Lightcone on your computer to run your own as a cluster."
      : null,
  watch({ kind, nodes }) {
    const properties = new PropertyCheck(shippedAlgorithm(kind)!, nodes);
    return (event) => properties.see(event).map(brokenDetail);
  },
  isPacedFromStart: true,
};
