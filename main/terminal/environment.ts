/** The product's environment variables, which set the flags of a node (main/worker/variables.ts). */
export const variablePrefix = "LIGHTCONE_";

/** The environment for a node that the product starts. The user's variables are meant for the user's own nodes. */
export const withoutOwnVariables = (environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(
    // Windows ignores the case of names.
    Object.entries(environment).filter(([name]) => !name.toUpperCase().startsWith(variablePrefix)),
  );
