/** What "lightcone" means for the shipped algorithms inside the source tree. An export must lie in its package's folder. */
export * from "../../../shared/kinds/algorithm/define.ts";
