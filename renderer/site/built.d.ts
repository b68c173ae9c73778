/** What the build knows, and writes into the site (main/site/plugins.ts). */
declare module "virtual:site" {
  export const version: string;
}
