/** Takes the place of the programs' dialect in the site, which needs the workloads (main/site/plugins.ts). */
import type { Dialect } from "../../shared/scenario/dialect.ts";

export const programDialect: Dialect = {
  problems: () => [
    {
      path: [],
      message: `a web page cannot start a program: install Lightcone, and play the scenario with "lightcone run"`,
    },
  ],
};

/** Only in the site's worker (main/site/plugins.ts). */
export const systemDialect: Dialect = { ...programDialect };
