/** The build makes this module (main/browsers/plugins.ts). */
declare module "virtual:polyfills";
