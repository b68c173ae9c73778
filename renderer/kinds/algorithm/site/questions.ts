/** Takes the place of shared/kinds/questions.ts in the site's worker, which runs only algorithms (main/site/plugins.ts). */
import { algorithmExplainer } from "../../../../shared/kinds/algorithm/explain/explainer.ts";

export const explainerOf = (): typeof algorithmExplainer => algorithmExplainer;
