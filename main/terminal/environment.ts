/** The product's environment variables, which set the flags of a node (main/worker/variables.ts). */
export const variablePrefix = "LIGHTCONE_";

/** Windows ignores the case of names. */
const isOwn = (name: string) => name.toUpperCase().startsWith(variablePrefix);

export const ownVariables = (environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(environment).filter(([name]) => isOwn(name)));

/** The environment for a node that the product starts. The user's variables are meant for the user's own nodes. */
export const withoutOwnVariables = (environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(environment).filter(([name]) => !isOwn(name)));
